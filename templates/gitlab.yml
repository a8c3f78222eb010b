# Comments on a merge request with the effect of a scenario change on hardware, cost and limits.
# The job fails if the new plan meets a condition in FAIL_ON, or if FAIL_ON is set and the import leaves out clusters.
# With MANIFESTS, it also runs in scheduled pipelines.
#
#   include:
#     - project: platform/headroom
#       file: templates/gitlab.yml
#   headroom:
#     variables: {SCENARIO: fleet.json, FAIL_ON: "soft,cost>50000"}
#
# To post the comment, set the masked project variable HEADROOM_TOKEN to an access token with the api scope.
# Without it, the report goes to the job log.
headroom:
  image: node:26
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
    - if: $CI_PIPELINE_SOURCE == "schedule" && $MANIFESTS != ""
  variables:
    # A tarball, a package name in your registry, or a Git URL such as
    # git+https://gitlab.example.com/platform/headroom.git. A Git URL is rebuilt on every run.
    HEADROOM_PACKAGE: headroom-1.0.0.tgz
    SCENARIO: fleet.json
    MANIFESTS: "" # A folder of cluster manifests or a rendered file, which gives the fleet and its regional split.
    APPROVED: "" # An approved plan to check against, such as approved.json.
    FAIL_ON: ""
    GIT_DEPTH: 0
    BASE: $CI_MERGE_REQUEST_DIFF_BASE_SHA
  script:
    - npm install --silent --no-audit --no-fund --prefix /tmp/headroom "$HEADROOM_PACKAGE"
    - bash /tmp/headroom/node_modules/headroom/templates/review.sh

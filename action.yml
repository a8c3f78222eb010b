name: Headroom
description: Reports how a scenario change affects hardware, cost and limits, or runs a health check on a management cluster.
inputs:
  scenario:
    description: Scenario file, such as fleet.json. If `snapshots` is set, this is the optional plan that the cluster was deployed from.
    default: ""
  manifests:
    description: Folder of cluster manifests, or a file of rendered ones, such as clusters. It gives the fleet and its regional split, and `scenario` gives the other settings. Any `fail-on` condition also fails if clusters were left out, as in overlays that need rendering. It does not apply to snapshots.
    default: ""
  approved:
    description: Approved plan, such as approved.json. With it, `fail-on` "hard" also fails if the fleet needs hardware that was not approved, or has reached the deadline to order it. It does not apply to snapshots.
    default: ""
  snapshots:
    description: Repository directory for snapshots, such as capacity. If set, the action adds a snapshot of the cluster in the current kubectl context.
    default: ""
  fail-on:
    description: Conditions that fail the job, such as "soft" or "hard,cost>50000". By default, the action only reports.
    default: ""
  package:
    description: Headroom package to install, as a tarball path, URL or registry name. By default, it is built from this action's source.
    default: ""
  token:
    description: Token used to post the pull request comment. It requires write permission for pull requests.
    default: ${{github.token}}
runs:
  using: composite
  steps:
    - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
      with:
        node-version: 26
    - name: Install Headroom
      shell: bash
      env:
        PACKAGE: ${{inputs.package}}
      run: |
        if [ -z "$PACKAGE" ]; then
          PACKAGE=$RUNNER_TEMP/$(cd "$GITHUB_ACTION_PATH" && npm ci --silent && npm pack --silent --pack-destination "$RUNNER_TEMP" | tail -n 1)
        fi
        npm install --silent --no-audit --no-fund --prefix "$RUNNER_TEMP/headroom" "$PACKAGE"
    - name: Compare with the base branch
      if: inputs.snapshots == ''
      shell: bash
      env:
        SCENARIO: ${{inputs.scenario}}
        FAIL_ON: ${{inputs.fail-on}}
        MANIFESTS: ${{inputs.manifests}}
        APPROVED: ${{inputs.approved}}
        BASE: ${{github.event.pull_request.base.sha || github.event.before}}
        HEADROOM_PULL_REQUEST: ${{github.event.pull_request.number}}
        HEADROOM_TOKEN: ${{inputs.token}}
      run: bash "$RUNNER_TEMP/headroom/node_modules/headroom/templates/review.sh"
    - name: Take a snapshot and run the health check
      if: inputs.snapshots != ''
      shell: bash
      env:
        LOOKS: ${{inputs.snapshots}}
        SCENARIO: ${{inputs.scenario}}
        FAIL_ON: ${{inputs.fail-on}}
        HEADROOM_PULL_REQUEST: ${{github.event.pull_request.number}}
        HEADROOM_TOKEN: ${{inputs.token}}
      run: bash "$RUNNER_TEMP/headroom/node_modules/headroom/templates/look.sh"

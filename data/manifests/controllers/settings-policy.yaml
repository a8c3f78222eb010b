# Keeps the planned controller settings across upgrades. clusterctl upgrade recreates each controller's Deployment, and
# these admission policies then apply the flags, resources, replicas and pod placement. They do not change a Deployment
# that already exists.

((each controllers)):
  apiVersion: admissionregistration.k8s.io/v1
  kind: MutatingAdmissionPolicy
  metadata:
    name: headroom-((deployment))
  spec:
    failurePolicy: Ignore # an upgrade must not be blocked
    reinvocationPolicy: Never
    matchConstraints:
      namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: ((namespace))
      resourceRules:
        - apiGroups: [apps]
          apiVersions: [v1]
          operations: [CREATE]
          resources: [deployments]
          resourceNames: [((deployment))]
    matchConditions:
      - name: has-expected-container
        expression: object.spec.template.spec.containers[((containerIndex))].name == "((container))"
    variables:
      - name: flags
        expression: ((flags))
      - name: resources
        expression: ((resources))
      - name: podAntiAffinity
        expression: ((podAntiAffinity))
      - ((if nodeAffinity)):
          name: nodeAffinity
          expression: ((nodeAffinity))
      - name: otherFlags
        expression: |
          object.spec.template.spec.containers[((containerIndex))].?args.orValue([])
            .filter(arg, !variables.flags.exists(flag, flag.split("=")[0] == arg.split("=")[0]))
      - name: container
        expression: '"/spec/template/spec/containers/((containerIndex))"'
    mutations:
      - patchType: JSONPatch
        jsonPatch:
          expression: |
            [
              JSONPatch{op: "add", path: variables.container + "/args", value: variables.otherFlags + variables.flags},
              JSONPatch{op: "add", path: variables.container + "/resources", value: variables.resources},
              JSONPatch{op: "add", path: "/spec/replicas", value: ((replicas))},
              JSONPatch{op: "add", path: "/spec/template/spec/priorityClassName", value: "system-cluster-critical"}
            ]
      - patchType: JSONPatch
        jsonPatch:
          expression: |
            (has(object.spec.template.spec.affinity) ? [] : [
              JSONPatch{op: "add", path: "/spec/template/spec/affinity", value: {}}
            ]) + [
              JSONPatch{op: "add", path: "/spec/template/spec/affinity/podAntiAffinity", value: variables.podAntiAffinity}
            ]
      - ((if nodeAffinity)):
          patchType: JSONPatch
          jsonPatch:
            expression: |
              [JSONPatch{op: "add", path: "/spec/template/spec/affinity/nodeAffinity", value: variables.nodeAffinity}]
---
((each controllers)):
  apiVersion: admissionregistration.k8s.io/v1
  kind: MutatingAdmissionPolicyBinding
  metadata:
    name: headroom-((deployment))
  spec:
    policyName: headroom-((deployment))

# Keeps the planned controller flags, resources, replicas and pod placement. ((if !isInstaller: clusterctl upgrade
# recreates each controller's Deployment, and these admission policies then apply the settings. They do not change a
# Deployment that already exists.)) ((if isInstaller: NKP's Cluster API Operator reapplies its own Deployments, and these
# admission policies then add the settings. They skip other minor versions, whose flags can differ.))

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
          ((if !isInstaller)):
            operations: [CREATE]
          ((if isInstaller)):
            operations: [CREATE, UPDATE]
          resources: [deployments]
          resourceNames: [((deployment))]
    matchConditions:
      - name: has-expected-container
        expression: object.spec.template.spec.containers[((containerIndex))].name == "((container))"
      - ((if isInstaller)):
          name: has-planned-version
          expression: object.spec.template.spec.containers[((containerIndex))].image.contains(":((minorVersion)).")
      - ((if isInstaller)): # An administrator can still edit the Deployment.
          name: is-from-operator
          expression: request.userInfo.username.startsWith("system:serviceaccount:")
      - ((if isInstaller)): # An upgrade first scales the controller to zero.
          name: is-running
          expression: object.spec.?replicas.orValue(1) > 0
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

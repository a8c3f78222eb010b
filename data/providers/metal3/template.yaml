# CAPM3 matches a node to its machine by a label that contains the host UID. The kubelet reads the UID from the host
# metadata.
# Source: CAPM3 v1.13, docs/deployment_workflow.md and examples/clusterctl-templates.
- id: Metal3Cluster
  extras: {ipam: {name: metal3, namespace: metal3-ipam-system, since: v1.10.0}}
  cluster:
    controlPlaneEndpoint: *endpoint
    ((since v1.13)): {cloudProviderEnabled: false}
    ((before v1.13)): {noCloudProvider: true}
  machines:
    control-plane:
      automatedCleaningMode: metadata
      dataTemplate: {name: "${CLUSTER_NAME}-control-plane-data"}
      image: &image
        url: ${IMAGE_URL}
        checksum: ${IMAGE_CHECKSUM}
        checksumType: sha256
        ((since v1.13)): {diskFormat: qcow2}
        ((before v1.13)): {format: qcow2}
    worker:
      automatedCleaningMode: metadata
      dataTemplate: {name: "${CLUSTER_NAME}-worker-data"}
      image: *image
  nodeName: "{{ ds.meta_data.name }}"
  kubeletArgs: {node-labels: "metal3.io/uuid={{ ds.meta_data.uuid }}"}
  setup:
    control-plane: *kube-vip
  # Templates for machine metadata and network data. Add addresses from your own IP pools here.
  beside:
    - {apiVersion: ((apiVersion)), kind: Metal3DataTemplate, metadata: {name: "${CLUSTER_NAME}-control-plane-data"}, spec: {clusterName: "${CLUSTER_NAME}"}}
    - {apiVersion: ((apiVersion)), kind: Metal3DataTemplate, metadata: {name: "${CLUSTER_NAME}-worker-data"}, spec: {clusterName: "${CLUSTER_NAME}"}}
  shared:
    - apiVersion: ((apiVersion))
      kind: Metal3RemediationTemplate
      metadata: {name: reboot-host}
      spec:
        template:
          spec:
            strategy:
              type: Reboot
              retryLimit: 2
              ((since v1.13)): {timeoutSeconds: 600}
              ((before v1.13)): {timeout: 600s}
  remediation: {apiVersion: ((apiVersion)), kind: Metal3RemediationTemplate, name: reboot-host}
  patches:
    - *host
    - name: control-plane-data # a data template belongs to one cluster
      targets: [{in: control-plane-machines, path: /dataTemplate/name, template: "{{ .builtin.cluster.name }}-control-plane-data"}]
    - name: worker-data
      targets: [{in: worker-machines, path: /dataTemplate/name, template: "{{ .builtin.cluster.name }}-worker-data"}]
  upstream:
    only: {api: v1beta2, since: v1.13.0}
    asks: [IMAGE_CHECKSUM, IMAGE_URL]
    variables:
      CLUSTER_APIENDPOINT_HOST: ${CONTROL_PLANE_ENDPOINT_HOST}
      CLUSTER_APIENDPOINT_PORT: "6443"
      IMAGE_CHECKSUM_TYPE: sha256
      IMAGE_FORMAT: qcow2
      POD_CIDR: '["192.168.0.0/16"]'
      CTLPLANE_KUBEADM_EXTRA_CONFIG: ""
      WORKERS_KUBEADM_EXTRA_CONFIG: ""
    changes: # the upstream template does not provide an API server address
      - {kind: KubeadmControlPlane, fields: {spec: {kubeadmConfigSpec: *kube-vip}}}
  note: The cluster's namespace must have one available BareMetalHost per machine. Unhealthy hosts are rebooted before they are replaced.
  needs:
    - A machine image for your Kubernetes version, on a web server that Ironic can reach.
    - One available BareMetalHost per machine in the cluster, all in the same cluster namespace. Create the namespace and its hosts after the operator is running. `up.sh` checks for the hosts, and `cluster.sh` selects a namespace that has enough of them.
    - A spare host wherever clusters run, because an upgrade adds a machine before it removes one. A one-node cluster without a spare must be recreated instead.
  findsImage: >-
    status=$(curl --silent --head --location --max-time 20 --output /dev/null --write-out '%{http_code}' "$IMAGE_URL") &&
    case $status in 200) echo "$IMAGE_URL" ;; 404 | 410) ;; *) false ;; esac
  # Source: CAPM3 and ip-address-manager v1.13.2, main.go and config/rbac.
  afterInstall: |-
    # Enable leader election for CAPM3 and its IPAM provider. It is off by default, and backup/hold-managers.sh needs
    # it.
    ipam=$("$kubectl" get deployments --all-namespaces --field-selector metadata.name=ipam-controller-manager -o jsonpath='{.items[0].metadata.namespace}')
    "$kubectl" -n "$ipam" create role ipam-leases --verb get,create,update --resource leases.coordination.k8s.io --dry-run=client -o yaml | "${apply[@]}" -f -
    "$kubectl" -n "$ipam" create rolebinding ipam-leases --role ipam-leases --serviceaccount "$ipam:ipam-manager" --dry-run=client -o yaml | "${apply[@]}" -f -
    for one in capm3-system/capm3-controller-manager "$ipam/ipam-controller-manager"; do
      arguments=$("$kubectl" -n "${one%/*}" get deployment "${one#*/}" -o jsonpath='{..args}')
      [[ $arguments == *--leader-elect[\"=]* ]] ||
        "$kubectl" -n "${one%/*}" patch deployment "${one#*/}" --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--leader-elect=true"}]'
    done
  room:
    test: >-
      (($("$kubectl" -n "$one" get baremetalhosts.metal3.io ${HOST_SITE:+"--selector=site=$HOST_SITE"} -o jsonpath='{range .items[*]}{.status.provisioning.state}{.spec.consumerRef.name}{"\n"}{end}' | grep -cx available || true) >= control_planes + workers))
    otherwise: "No namespace has $((control_planes + workers)) available BareMetalHosts. Hosts must be in the same namespace as their cluster. Namespaces checked: ${namespaces[*]}"

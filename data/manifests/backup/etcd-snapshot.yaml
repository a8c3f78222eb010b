# Takes a nightly etcd snapshot on any control plane node. Upgrades replace these nodes, so the job uploads the snapshot
# to the target in the etcd-snapshot Secret. Configure the bucket to expire old snapshots.

# The etcd image has no shell, and the etcd keys are owned by root. Source: kubeadm, phases/certs/certlist.go.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: etcd-snapshot
  namespace: kube-system
spec:
  schedule: 17 2 * * *
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      activeDeadlineSeconds: 7200
      backoffLimit: 2
      template:
        spec:
          restartPolicy: Never
          hostNetwork: true
          automountServiceAccountToken: false
          nodeSelector: {node-role.kubernetes.io/control-plane: ""}
          tolerations: [{key: node-role.kubernetes.io/control-plane, effect: NoSchedule}]
          securityContext: {runAsUser: 0}
          initContainers:
            - name: snapshot
              image: gcr.io/etcd-development/etcd:((etcd)).0
              command: [/usr/local/bin/etcdctl, snapshot, save, /snapshot/etcd.db]
              resources: {requests: {cpu: 100m, memory: 128Mi}}
              ((if !isExternal)):
                env:
                  - {name: ETCDCTL_ENDPOINTS, value: "https://127.0.0.1:2379"}
                  - {name: ETCDCTL_CACERT, value: /etc/kubernetes/pki/etcd/ca.crt}
                  - {name: ETCDCTL_CERT, value: /etc/kubernetes/pki/etcd/healthcheck-client.crt}
                  - {name: ETCDCTL_KEY, value: /etc/kubernetes/pki/etcd/healthcheck-client.key}
                volumeMounts:
                  - {name: certificates, mountPath: /etc/kubernetes/pki/etcd, readOnly: true}
                  - {name: snapshot, mountPath: /snapshot}
              ((if isExternal)): # connects to the member that up.sh selects, with the API server's client certificate
                env:
                  - {name: ETCDCTL_ENDPOINTS, valueFrom: {configMapKeyRef: {name: etcd-snapshot, key: member}}}
                  - {name: ETCDCTL_CACERT, value: /etc/kubernetes/pki/etcd/ca.crt}
                  - {name: ETCDCTL_CERT, value: /etc/kubernetes/pki/apiserver-etcd-client.crt}
                  - {name: ETCDCTL_KEY, value: /etc/kubernetes/pki/apiserver-etcd-client.key}
                volumeMounts:
                  - {name: certificates, subPath: etcd/ca.crt, mountPath: /etc/kubernetes/pki/etcd/ca.crt, readOnly: true}
                  - {name: certificates, subPath: apiserver-etcd-client.crt, mountPath: /etc/kubernetes/pki/apiserver-etcd-client.crt, readOnly: true}
                  - {name: certificates, subPath: apiserver-etcd-client.key, mountPath: /etc/kubernetes/pki/apiserver-etcd-client.key, readOnly: true}
                  - {name: snapshot, mountPath: /snapshot}
          containers:
            - name: upload
              image: rclone/rclone:1.68.2
              command: [sh, -c, 'rclone copyto /snapshot/etcd.db "$TARGET/etcd-`date -u +%Y%m%dT%H%M%SZ`.db"']
              env:
                - {name: TARGET, valueFrom: {secretKeyRef: {name: etcd-snapshot, key: target}}}
                # These settings turn off the requests that a write-only grant denies.
                - {name: RCLONE_NO_CHECK_DEST, value: "true"}
                - {name: RCLONE_MULTI_THREAD_STREAMS, value: "0"}
                - {name: RCLONE_S3_NO_CHECK_BUCKET, value: "true"}
                - {name: RCLONE_S3_NO_HEAD, value: "true"}
                - {name: RCLONE_GCS_NO_CHECK_BUCKET, value: "true"}
                - {name: RCLONE_AZUREBLOB_NO_CHECK_CONTAINER, value: "true"}
              resources: {requests: {cpu: 100m, memory: 128Mi}}
              volumeMounts: [{name: snapshot, mountPath: /snapshot, readOnly: true}]
          volumes:
            - {name: certificates, hostPath: {path: "/etc/kubernetes/pki((if !isExternal: /etcd))", type: Directory}}
            - {name: snapshot, emptyDir: {}}

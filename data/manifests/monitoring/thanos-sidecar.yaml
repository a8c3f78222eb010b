# Lets Thanos Query read each replica of the Prometheus of ((id)) from another cluster: put the addresses of these load
# balancers into THANOS_SIDECARS_* in values.sh. Only who has a certificate of the Secret thanos-ca gets in. Where nothing
# gives out load balancers, as on hosts of your own, install MetalLB or the like.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: thanos
  namespace: monitoring
spec:
  ca:
    secretName: thanos-ca
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: thanos-sidecar
  namespace: monitoring
spec:
  secretName: thanos-sidecar-tls
  dnsNames:
    - thanos-sidecar.((id))
  usages:
    - server auth
  privateKey:
    rotationPolicy: Always
  issuerRef:
    kind: Issuer
    name: thanos
---
((each pods)):
  apiVersion: v1
  kind: Service
  metadata:
    name: thanos-sidecar-((pod))
    namespace: monitoring
  spec:
    type: LoadBalancer
    selector:
      statefulset.kubernetes.io/pod-name: prometheus-management-((pod))
    ports:
      - name: grpc
        port: 10901
        targetPort: grpc

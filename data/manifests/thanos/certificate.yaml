# The client certificate that Thanos Query presents to the sidecars. cert-manager issues it from the CA in the thanos-ca
# Secret.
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
  name: thanos-query
  namespace: monitoring
spec:
  secretName: thanos-query-tls
  dnsNames:
    - thanos-query
  usages:
    - client auth
  privateKey:
    rotationPolicy: Always
  issuerRef:
    kind: Issuer
    name: thanos

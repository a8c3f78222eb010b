# Updates the shard's Certificates to reference the renamed Issuer.
nameReference:
  - group: cert-manager.io
    kind: Issuer
    fieldSpecs: [{group: cert-manager.io, kind: Certificate, path: spec/issuerRef/name}]

# The endpoint list that Thanos reads from endpoints.yaml.
endpoints:
  - address: ((store))
  - ((each sidecars)):
      address: ((address))
      client_config:
        server_name: thanos-sidecar.((id))
        tls_config:
          cert_file: /etc/thanos/tls/tls.crt
          key_file: /etc/thanos/tls/tls.key
          ca_file: /etc/thanos/tls/ca.crt

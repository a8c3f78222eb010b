# API server configuration that encrypts Secrets at rest. Never commit this file with the key filled in, and prefer a
# key management service (KMS) if you have one. First, generate a key once: export ENCRYPTION_KEY=$(head -c 32
# /dev/urandom | base64). Next, copy the filled-in file to every control plane node: envsubst <backup/encryption.yaml |
# ssh root@NODE 'umask 077; cat >/etc/kubernetes/encryption.yaml'. Finally, pass that path to
# --encryption-provider-config.
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
  - resources:
      - secrets
    providers:
      - secretbox:
          keys:
            - name: key1
              secret: "${ENCRYPTION_KEY}"
      - identity: {}

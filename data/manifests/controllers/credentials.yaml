# Credentials for ((deployment)), for installations with Kustomize. The manifests from fetch-components.sh do not
# include credentials. Commit only the unfilled template, and substitute the values when you apply it:
# `envsubst <controllers/credentials.yaml | kubectl -n ((namespace)) apply -f -`.
apiVersion: v1
kind: Secret
metadata: {name: ((name))}
type: Opaque
((if content)): ((content))

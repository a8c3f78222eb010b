# Credentials for ((deployment)), for installations with Kustomize. The manifests from fetch-components.sh do not
# include credentials. Commit the template, not the rendered file. Substitute the values when you apply it:
# `envsubst <controllers/credentials.yaml | kubectl -n ((namespace)) apply -f -`.
apiVersion: v1
kind: Secret
metadata: {name: ((name))}
type: Opaque
((if content)): ((content))

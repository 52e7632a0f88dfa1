{{- $v := include "quorate.values" . | fromJson }}
{{- if and $v.secret (not $v.auth.quorum.secretName) }}
# This account has no rights, and no pod runs as it. It only makes Kubernetes fill the following Secret.
apiVersion: v1
kind: ServiceAccount
{{ include "quorate.metadata" (dict "v" $v "name" $v.secret.name) }}
automountServiceAccountToken: false
---
# The token is the secret with which the servers log in to each other. A random value in a template would change each
# time that a tool renders the chart.
apiVersion: v1
kind: Secret
{{ include "quorate.metadata" (dict "v" $v "name" $v.secret.name "annotations" (dict "kubernetes.io/service-account.name" $v.secret.name)) }}
type: kubernetes.io/service-account-token
{{- end }}

{{- $zooCfg := include "quorate.zooCfg" . }}
{{- /* Only Helm itself can look into the cluster. Without this check, the rollout stops at the first pod. */}}
{{- with lookup "v1" "ConfigMap" .Release.Namespace (include "quorate.name" .) }}
{{- $former := dig "data" "zoo.cfg" "" . }}
{{- range $value, $line := dict "tls.clientSecret" "\nssl.keyStore.location=/tls/" "tls.quorumSecret" "\nssl.quorum.keyStore.location=/tls/" }}
{{- if ne (contains $line $former) (contains $line $zooCfg) }}
{{- fail (printf "%s cannot be added or removed while the ensemble runs. Keep it as it was, or restore a backup into a new release." $value) }}
{{- end }}
{{- end }}
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "quorate.name" . }}
  labels:
    {{- include "quorate.label" . | nindent 4 }}
data:
  zoo.cfg: |
    {{- $zooCfg | nindent 4 }}
  {{- if .Values.tls.clientSecret }}
  # For the tools in the pods.
  client.properties: |
    zookeeper.client.secure=true
    {{- include "quorate.stores" (list "zookeeper.ssl" "/tls/client") | nindent 4 }}
  {{- end }}

{{- if .Values.networkPolicy.enabled }}
# The admin port is in no rule: probes come from the node, and `kubectl port-forward` from inside the pod.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "quorate.name" . }}
  labels:
    {{- include "quorate.label" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "quorate.label" . | nindent 6 }}
  policyTypes:
    - Ingress
  ingress:
    # The console and the tools ask the other servers at their client ports.
    - from:
        - podSelector:
            matchLabels:
              {{- include "quorate.label" . | nindent 14 }}
      ports:
        - port: 2888
        - port: 3888
        - port: {{ include "quorate.clientPort" . }}
    {{- if .Values.backup.claim }}
    - from:
        - podSelector:
            matchLabels:
              {{- include "quorate.backupLabel" . | nindent 14 }}
      ports:
        - port: 2888
    {{- end }}
    {{- /* A rule with an empty `from` would admit everybody. */}}
    {{- with .Values.networkPolicy.clients }}
    - from:
        {{- toYaml . | nindent 8 }}
      ports:
        - port: {{ include "quorate.clientPort" $ }}
    {{- end }}
    {{- with .Values.networkPolicy.metrics }}
    - from:
        {{- toYaml . | nindent 8 }}
      ports:
        - port: 7000
    {{- end }}
{{- end }}

{{- define "quorate.monitoringMetadata" -}}
name: {{ include "quorate.name" . }}
labels:
  {{- include "quorate.label" . | nindent 2 }}
  {{- with .Values.monitoring.labels }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end -}}

{{- if .Values.monitoring.podMonitor }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  {{- include "quorate.monitoringMetadata" . | nindent 2 }}
spec:
  selector:
    matchLabels:
      {{- include "quorate.label" . | nindent 6 }}
  podMetricsEndpoints:
    - port: metrics
      # The labels that the alert rules and the dashboard expect. A pod keeps its name, but not its address.
      relabelings:
        - action: replace
          targetLabel: job
          replacement: quorate
        - action: replace
          targetLabel: ensemble
          replacement: {{ .Release.Namespace }}/{{ include "quorate.name" . }}
        - action: replace
          targetLabel: instance
          sourceLabels:
            - __meta_kubernetes_namespace
            - __meta_kubernetes_pod_name
          separator: /
{{- end }}
{{- if .Values.monitoring.alertRules }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  {{- include "quorate.monitoringMetadata" . | nindent 2 }}
spec:
  {{- .Files.Get "files/alerts.yml" | required "The chart lacks files/alerts.yml." | nindent 2 }}
{{- end }}

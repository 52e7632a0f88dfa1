{{- define "quorate.name" -}}
{{- $name := .Values.fullnameOverride | default (contains "quorate" .Release.Name | ternary .Release.Name (print .Release.Name "-quorate")) -}}
{{- /* The name of a CronJob has at most 52 characters. */ -}}
{{- if not (regexMatch "^[a-z][-a-z0-9]{0,44}$" $name) -}}
{{- fail (printf "The name %s must begin with a letter, and have at most 45 letters, digits and hyphens. Set fullnameOverride." $name) -}}
{{- end -}}
{{- $name -}}
{{- end -}}

{{- /* The only label, since the selector of a running StatefulSet cannot change. It differs between releases. */ -}}
{{- define "quorate.label" -}}
app.kubernetes.io/name: {{ include "quorate.name" . }}
{{- end -}}

{{- define "quorate.backupLabel" -}}
app.kubernetes.io/part-of: {{ include "quorate.name" . }}
app.kubernetes.io/component: backup
{{- end -}}

{{- define "quorate.clientPort" -}}
{{- if .Values.tls.clientSecret }}2281{{ else }}2181{{ end -}}
{{- end -}}

{{- /* Helm reads numbers as floats, and would print a large one with an exponent. */ -}}
{{- define "quorate.text" -}}
{{- if kindIs "float64" . }}{{ toJson . }}{{ else }}{{ . }}{{ end -}}
{{- end -}}

{{- /* What the pods of servers and of backups have in common. */ -}}
{{- define "quorate.pod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
{{- with .Values.podSecurityContext }}
securityContext:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.tolerations }}
tolerations:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end -}}

{{- define "quorate.container" -}}
image: {{ printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) | quote }}
{{- with .Values.image.pullPolicy }}
imagePullPolicy: {{ . }}
{{- end }}
{{- with .Values.resources }}
resources:
  {{- toYaml . | nindent 2 }}
{{- end }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop:
      - ALL
{{- end -}}

{{- define "quorate.env" -}}
{{- range $name, $value := .Values.env }}
- name: {{ quote $name }}
  value: {{ include "quorate.text" $value | quote }}
{{- end }}
{{- end -}}

{{- /* The chart's context, and the command. */ -}}
{{- define "quorate.backupPod" -}}
{{- $command := last . -}}
{{- with first . -}}
{{ include "quorate.pod" . }}
restartPolicy: Never
containers:
  - name: backup
    {{- include "quorate.container" . | nindent 4 }}
    command: {{ toJson $command }}
    {{- with include "quorate.env" . | trim }}
    env:
      {{- . | nindent 6 }}
    {{- end }}
    volumeMounts:
      - name: backup
        mountPath: /backup
      - name: backup
        mountPath: /tmp
        subPath: tmp
      - name: configuration
        mountPath: /conf
        readOnly: true
      {{- if .Values.tls.quorumSecret }}
      - name: quorum-tls
        mountPath: /tls/quorum
        readOnly: true
      {{- end }}
volumes:
  - name: backup
    persistentVolumeClaim:
      claimName: {{ quote .Values.backup.claim }}
  - name: configuration
    configMap:
      name: {{ include "quorate.name" . }}
  {{- with .Values.tls.quorumSecret }}
  - name: quorum-tls
    secret:
      secretName: {{ quote . }}
  {{- end }}
{{- end -}}
{{- end -}}

{{- $name := include "quorate.name" . }}
{{- if .Values.backup.claim }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ $name }}-backup
  labels:
    {{- include "quorate.backupLabel" . | nindent 4 }}
spec:
  schedule: {{ quote .Values.backup.schedule }}
  suspend: {{ .Values.backup.maintenance | default false }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      template:
        metadata:
          labels:
            {{- include "quorate.backupLabel" . | nindent 12 }}
        spec:
          {{- include "quorate.backupPod" (list . (list "/opt/quorate/bin/quorate" "backup" (print "/backup/" $name) "--config" "/conf/zoo.cfg")) | nindent 10 }}
{{- if .Values.backup.maintenance }}
---
apiVersion: v1
kind: Pod
metadata:
  name: {{ $name }}-maintenance
  labels:
    {{- include "quorate.backupLabel" . | nindent 4 }}
spec:
  # As the first process, sleep ignores TERM.
  terminationGracePeriodSeconds: 1
  {{- include "quorate.backupPod" (list . (list "sleep" "infinity")) | nindent 2 }}
{{- end }}
{{- else if .Values.backup.maintenance }}
{{- fail "backup.maintenance needs backup.claim, the volume with the backups." }}
{{- end }}

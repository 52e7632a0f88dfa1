{{- /* Takes the values, and the command. */ -}}
{{- define "quorate.backupPod" -}}
{{- with first . -}}
{{ include "quorate.pod" . }}
  - name: backup
    persistentVolumeClaim:
      claimName: {{ quote .backup.claim }}
{{- include "quorate.fields" (list 0 (pick . "nodeSelector" "tolerations")) }}
restartPolicy: Never
containers:
  - name: backup
    {{- include "quorate.container" . | nindent 4 }}
      - name: backup
        mountPath: /backup
      - name: backup
        mountPath: /tmp
        subPath: tmp
    command: {{ concat (empty .logins | ternary list (list "bash" "-c" (print .jaas `exec "$@"`) "-")) (last $) | toJson }}
    {{- include "quorate.fields" (list 4 (dict "resources" .resources "env" (include "quorate.env" (list . (empty .jvmFlags | ternary dict (dict "JVMFLAGS" .jvmFlags))) | fromYamlArray))) }}
{{- end -}}
{{- end -}}

{{- $v := include "quorate.values" . | fromJson }}
{{- if $v.backup.claim }}
{{- $_ := set $v "mounts" (omit $v.mounts "client" "client-passwords") }}
{{- $metadata := dict "labels" (merge (include "quorate.backupLabel" $v | fromYaml) $v.commonLabels) "annotations" $v.commonAnnotations }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ $v.name }}-backup
  {{- include "quorate.fields" (list 2 $metadata) }}
spec:
  schedule: {{ quote $v.backup.schedule }}
  suspend: {{ $v.backup.maintenance | default false }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      template:
        metadata:
          {{- include "quorate.fields" (list 10 $metadata) }}
        spec:
          {{- $command := list "/opt/quorate/bin/quorate" "backup" (print "/backup/" $v.name) "--config" "/conf/zoo.cfg" }}
          {{- with $v.backup.keep }}{{ $command = concat $command (list "--keep" .) }}{{ end }}
          {{- include "quorate.backupPod" (list $v $command) | nindent 10 }}
{{- if $v.backup.maintenance }}
---
apiVersion: v1
kind: Pod
metadata:
  name: {{ $v.name }}-maintenance
  {{- include "quorate.fields" (list 2 $metadata) }}
spec:
  # As the first process, sleep ignores TERM.
  terminationGracePeriodSeconds: 1
  {{- include "quorate.backupPod" (list $v (list "sleep" "infinity")) | nindent 2 }}
{{- end }}
{{- else if $v.backup.maintenance }}
{{- fail "backup.maintenance needs backup.claim, the volume with the backups." }}
{{- end }}

{{- /* Unless they say otherwise, these take the result of quorate.values. */ -}}

{{- /* The entries of a map that are not empty, as YAML on new lines. Takes the indentation and the map. */ -}}
{{- define "quorate.fields" -}}
{{- range $key, $value := last . }}
{{- if $value }}{{ toYaml (dict $key $value) | nindent (first $) }}{{ end }}
{{- end }}
{{- end -}}

{{- /* Takes v, and optionally name, namespace, annotations, labels, and app, the name of a StatefulSet. */ -}}
{{- define "quorate.metadata" -}}
metadata:
  name: {{ coalesce .name .app .v.name }}
  {{- $labels := merge dict (.labels | default dict) (dict "app.kubernetes.io/name" (.app | default .v.name)) .v.commonLabels }}
  {{- include "quorate.fields" (list 2 (dict "namespace" .namespace "labels" $labels "annotations" (merge dict (.annotations | default dict) .v.commonAnnotations))) }}
{{- end -}}

{{- /* Selects the pods of all StatefulSets. */ -}}
{{- define "quorate.members" -}}
{{- if .observers.replicaCount -}}
{matchExpressions: [{key: app.kubernetes.io/name, operator: In, values: [{{ .name }}, {{ (last .sets).name }}]}]}
{{- else -}}
{matchLabels: {app.kubernetes.io/name: {{ .name }}}}
{{- end -}}
{{- end -}}

{{- define "quorate.backupLabel" -}}
{app.kubernetes.io/part-of: {{ .name }}, app.kubernetes.io/component: backup}
{{- end -}}

{{- /* Takes a scalar. Helm reads numbers as floats, and would print a large one with an exponent. */ -}}
{{- define "quorate.text" -}}
{{- if kindIs "float64" . }}{{ toJson . }}{{ else }}{{ . }}{{ end -}}
{{- end -}}

{{- /* Takes a field's name, the user's map, and the chart's. */ -}}
{{- define "quorate.overlay" -}}
{{- $given := index . 1 | default dict }}
{{- if dig "enabled" true $given }}
{{- range $key, $value := omit $given "enabled" }}{{ $_ := set (last $) $key $value }}{{ end }}
{{- include "quorate.fields" (list 0 (dict (first .) (last .))) }}
{{- end }}
{{- end -}}

{{- /* What the pods of servers and of backups have in common. */ -}}
{{- define "quorate.pod" -}}
automountServiceAccountToken: {{ .automountServiceAccountToken }}
enableServiceLinks: {{ .enableServiceLinks }}
{{- include "quorate.overlay" (list "securityContext" .podSecurityContext dict) }}
{{- include "quorate.fields" (list 0 (dict "imagePullSecrets" .pullSecrets "serviceAccountName" (.serviceAccount.name | default (and .serviceAccount.create .name)))) }}
{{- include "quorate.fields" (list 0 (pick . "priorityClassName" "schedulerName" "hostAliases" "dnsPolicy" "dnsConfig")) }}
volumes:
  - name: configuration
    configMap:
      name: {{ .name }}
  {{- with .secret }}
  - name: quorum-secret
    secret:
      secretName: {{ quote .name }}
      items: [{key: token, path: token}]
  {{- end }}
  {{- range $directory, $secret := .mounts }}
  - name: {{ $directory }}-tls
    secret:
      secretName: {{ quote $secret }}
  {{- end }}
  {{- with .extraVolumes }}{{ toYaml . | nindent 2 }}{{ end }}
{{- end -}}

{{- define "quorate.container" -}}
image: {{ quote .image.name }}
{{- $from := list (and .extraEnvVarsCM (dict "configMapRef" (dict "name" .extraEnvVarsCM))) (and .extraEnvVarsSecret (dict "secretRef" (dict "name" .extraEnvVarsSecret))) }}
{{- include "quorate.fields" (list 0 (dict "imagePullPolicy" .image.pullPolicy "envFrom" (compact $from))) }}
{{- include "quorate.overlay" (list "securityContext" .containerSecurityContext (dict "allowPrivilegeEscalation" false "readOnlyRootFilesystem" true "capabilities" (dict "drop" (list "ALL")))) }}
volumeMounts:
  - name: configuration
    mountPath: /conf
    readOnly: true
  {{- if .secret }}
  - name: quorum-secret
    mountPath: /quorum
    readOnly: true
  {{- end }}
  {{- range $directory, $secret := .mounts }}
  - name: {{ $directory }}-tls
    mountPath: /tls/{{ $directory }}
    readOnly: true
  {{- end }}
  {{- with .extraVolumeMounts }}{{ toYaml . | nindent 2 }}{{ end }}
{{- end -}}

{{- /* Takes the values, and a map of variables that the user's replace. */ -}}
{{- define "quorate.env" -}}
{{- $env := last . }}
{{- with first . }}
{{- if .logins }}
{{ toYaml .logins }}
{{- $_ := merge $env (dict "JAAS_FILE" "/dev/shm/jaas.conf" "CLIENT_JVMFLAGS" "-Djava.security.auth.login.config=/dev/shm/jaas.conf") }}
{{- end }}
{{- range $name, $value := .env }}{{ $_ := set $env $name $value }}{{ end }}
{{- range .extraEnvVars }}{{ $_ := unset $env .name }}{{ end }}
{{- range $name, $value := $env }}
- name: {{ quote $name }}
  value: {{ include "quorate.text" $value | quote }}
{{- end }}
{{- with .extraEnvVars }}{{ toYaml . | nindent 0 }}{{ end }}
{{- end }}
{{- end -}}

{{- /* Takes a zoo.cfg. The ports of server 1, whether its line has those for clients or not. */ -}}
{{- define "quorate.portsIn" -}}
{{- $line := print (regexFind "\nserver\\.1=.*" .) ";;" | split ";" }}
{{- $line._0 }};{{ $line._1 | default (regexFind "\nclientPort=.*" . | trimPrefix "\nclientPort=") }};
{{- $line._2 | default (regexFind "\nsecureClientPort=.*" . | trimPrefix "\nsecureClientPort=") }}
{{- end -}}

{{- /* Takes a zoo.cfg and a secretMode. The number of steps, 0 to 3, towards a required login between servers. */ -}}
{{- define "quorate.loginSteps" -}}
{{- if contains "\nquorum.auth.secretPath=" (first .) }}{{ get (dict "accept" 1 "send" 2) (last .) | default 3 }}
{{- else }}{{ regexFindAll "\nquorum.auth.*Sasl=true" (first .) 3 | len }}{{ end }}
{{- end -}}

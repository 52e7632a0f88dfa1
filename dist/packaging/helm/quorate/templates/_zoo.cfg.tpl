{{- define "quorate.zooCfg" -}}
{{- $name := include "quorate.name" . -}}
# The configuration of all servers. docs/configuration.md explains the keys, and which of them take effect without a restart.
{{- $defaults := dict "tickTime" 2000 "initLimit" 10 "syncLimit" 5 "autopurge.purgeInterval" 24 }}
{{- $config := .Values.config | default dict }}
{{- range $key := concat (keys $defaults) (keys $config) | uniq | sortAlpha }}
{{- if regexMatch "^((server|group|weight)\\..*|data(Log)?Dir|(secureC|c)lientPort|reconfig.*|dynamicConfigFile|permanentServers|stopKeepsQuorum|quorumListenOnAllIPs|sslQuorum|admin\\.(server.*|enableServer|tokenPath|forceHttps)|metricsProvider\\.(className|httpPort))$" $key }}
{{- fail (printf "config.%s cannot be set: the pods, ports and volumes of the chart depend on it. Remove it." $key) }}
{{- end }}
{{ $key }}={{ include "quorate.text" (index (hasKey $config $key | ternary $config $defaults) $key) }}
{{- end }}
dataDir=/data

# For a server with an empty volume. The members in force are kept on each volume.
{{- range $id := untilStep 1 (add1 .Values.replicas | int) 1 }}
server.{{ $id }}={{ $name }}-{{ $id }}.{{ $name }}-servers:2888:3888;{{ if $.Values.tls.clientSecret }};{{ end }}{{ include "quorate.clientPort" $ }}
{{- end }}
reconfigEnabled=true
reconfigDirectory=/data
# Further servers join when their pods start, and leave when they stop.
permanentServers=1,2,3
# Kubernetes replaces a pod even while another one is down.
stopKeepsQuorum=true
# A pod's DNS name may resolve only some time after its start.
quorumListenOnAllIPs=true
{{- if .Values.tls.clientSecret }}

{{ include "quorate.stores" (list "ssl" "/tls/client") }}
{{- end }}
{{- if .Values.tls.quorumSecret }}

sslQuorum=true
{{ include "quorate.stores" (list "ssl.quorum" "/tls/quorum") }}
{{- end }}

# For the probes. All other admin commands need the token.
admin.serverAddress=0.0.0.0
admin.tokenPath=/data/admin.token
metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
metricsProvider.httpPort=7000
{{- end -}}

{{- /* The prefix of the keys, and the directory of a secret. */ -}}
{{- define "quorate.stores" -}}
{{ first . }}.keyStore.location={{ last . }}
{{ first . }}.keyStore.type=PEM
{{ first . }}.trustStore.location={{ last . }}/ca.crt
{{ first . }}.trustStore.type=PEM
{{- end -}}

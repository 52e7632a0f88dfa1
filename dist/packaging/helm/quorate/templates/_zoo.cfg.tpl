{{- define "quorate.zooCfg" -}}
# The configuration of all servers. docs/configuration.md explains the keys, and which of them take effect without a restart.
{{- range $key, $value := .keys }}
{{- if regexMatch "^((server|group|weight)\\..*|data(Log)?Dir|(secureC|c)lientPort|reconfig.*|dynamicConfigFile|permanentServers|joinAs|advertisedClientHost|stopKeepsQuorum|quorumListenOnAllIPs|sslQuorum|admin\\.(server.*|enableServer|tokenPath|forceHttps)|metricsProvider\\.(className|httpPort))$" $key }}
{{- fail (printf "config.%s cannot be set: the pods, ports and volumes of the chart depend on it. Remove it." $key) }}
{{- end }}
{{- if not (kindIs "invalid" $value) }}
{{ $key }}={{ include "quorate.text" $value }}
{{- end }}
{{- end }}
dataDir=/data
{{- with .dataLogDir }}
dataLogDir={{ . }}
{{- end }}
{{- if .unlistedClientPorts }}

# Without client ports in the members' lines, Curator keeps its connect string, and so its chroot.
{{- range $name, $port := .ports }}
{{ or $.tls.clientSecret (eq $name "tls") | empty | ternary "clientPort" "secureClientPort" }}={{ $port }}
{{- end }}
{{- else }}

# For a server with an empty volume. The members in force are kept on each volume, with full names for clients.
# List servers 6 and 7 as observers, or four new ones would be a quorum. They join as voters.
{{- end }}
{{- range $set := .sets }}
{{- range .ids }}
server.{{ . }}={{ $set.name }}-{{ . }}.{{ $set.headless }}:{{ $.containerPorts.follower }}:{{ $.containerPorts.election }}
{{- if not $.unlistedClientPorts }}
{{- if gt (int .) 5 }}:observer{{ end }};{{ if $.tls.clientSecret }};{{ end }}{{ $.ports.client | default "" }}{{ with $.ports.tls }};{{ . }}{{ end }}
{{- end }}
{{- end }}
{{- end }}
reconfigEnabled=true
reconfigDirectory=/data
{{- if .single }}
# Backups and observers need the quorum port.
standaloneEnabled=false
{{- else }}
{{- if not .unlistedClientPorts }}
# Further servers join when their pods start, and leave when they stop.
permanentServers=1,2,3
{{- end }}
# Kubernetes replaces a pod even while another one is down.
stopKeepsQuorum=true
{{- if .grownFromOne }}
# New servers get the data of server 1, and never begin a history of their own.
standaloneEnabled=false
db.autocreate=false
{{- end }}
{{- end }}
# A pod's DNS name may resolve only some time after its start.
quorumListenOnAllIPs=true
{{- if .tls.quorum.enabled }}
sslQuorum=true
{{- end }}
{{- range list .tls.client .tls.quorum }}
{{- range $key, $value := .stores }}
{{ $key }}={{ $value }}
{{- end }}
{{- end }}

# For the probes. All other admin commands need the token.
admin.serverAddress=0.0.0.0
{{- if ne (int .containerPorts.adminServer) 8080 }}
admin.serverPort={{ .containerPorts.adminServer }}
{{- end }}
admin.tokenPath=/data/admin.token
{{- if .metrics.open }}
metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
metricsProvider.httpPort={{ .containerPorts.metrics }}
{{- end }}
{{- end -}}

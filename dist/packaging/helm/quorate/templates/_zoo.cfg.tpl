{{- define "quorate.zooCfg" -}}
# The configuration of all servers. docs/configuration.md explains the keys, and which of them take effect without a restart.
{{- range $key, $value := .keys }}
{{- if regexMatch "^((server|group|weight)\\..*|data(Log)?Dir|(secureC|c)lientPort|reconfig.*|dynamicConfigFile|permanentServers|joinAs|advertisedClientHost|stopKeepsQuorum|quorumListenOnAllIPs|sslQuorum|quorum\\.auth\\.secret.*|admin\\.(server.*|enableServer|tokenPath|forceHttps)|metricsProvider\\.(className|httpPort))$" $key }}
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
{{- if not .listed }}

# Without client ports in the members' lines, Curator keeps its connect string, and so its chroot.
{{- range $name, $port := .ports }}
{{ or $.tls.clientSecret (eq $name "tls") | empty | ternary "clientPort" "secureClientPort" }}={{ $port }}
{{- end }}
{{- end }}
{{- if not .unlistedClientPorts }}

# For a server with an empty volume. The members in force are kept on each volume.
# List servers 6 and 7 as observers, or four new ones would be a quorum. They join as voters.
{{- end }}
{{- range $set := .sets }}
{{- range .ids }}
server.{{ . }}={{ $set.name }}-{{ . }}.{{ $set.headless }}:{{ $.containerPorts.follower }}:{{ $.containerPorts.election }}
{{- if and (gt (int .) 5) (not $.unlistedClientPorts) }}:observer{{ end }}
{{- if $.listed }};;{{ values $.ports | first }}{{ end }}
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
{{- if .secret }}
# Servers and backups log in to each other.
quorum.auth.secretPath=/quorum/token
{{- end }}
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

# More values, with their defaults. They have the names of Bitnami's chart, and you set them like those of values.yaml,
# which they override. Except for passwords, they may contain templates.
# The templates read this file themselves, since `helm upgrade --reuse-values` omits new defaults of values.yaml.

# The same as `replicas`.
replicaCount: null
# Set this when you raise replicas from 1, and keep it: the volumes of such a release have other names.
grownFromOne: false
# Set this once in a release from 0.6.0 or older. Its servers then stop publishing their client addresses, with which
# Curator 5.5 and older lose a chroot. Afterwards you cannot roll back to that version.
removeClientAddresses: false
# Keep this in a release that was installed with it. It fixes the members: you cannot change replicas, or have observers.
unlistedClientPorts: false
# Replaces "quorate" in the names.
nameOverride: ""
# For the connect string in the notes.
clusterDomain: cluster.local
commonLabels: {}
commonAnnotations: {}
# More objects.
extraDeploy: []
image: {registry: "", digest: ""}

# Only in this chart: a second StatefulSet with its own services, whose servers serve clients but do not vote.
observers:
  replicaCount: 0
  # Default: as for the voters.
  resources: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}

# Keys of zoo.cfg. `config` overrides them.
tickTime: 2000
initLimit: 10
syncLimit: 5
preAllocSize: null
snapCount: null
maxClientCnxns: null
maxSessionTimeout: null
fourlwCommandsWhitelist: null
autopurge: {purgeInterval: 24, snapRetainCount: null}

# In MiB, up to 80 % of the memory limit.
heapSize: null
jvmFlags: ""
# INFO, WARN or ERROR.
logLevel: ""
# As `env` of a container, and the names of a ConfigMap and a Secret with variables.
extraEnvVars: []
extraEnvVarsCM: ""
extraEnvVarsSecret: ""

# SASL with passwords. Commas, semicolons or blanks separate the users that are accepted, and their passwords.
auth:
  # Clients must log in.
  client:
    enabled: false
    serverUsers: ""
    serverPasswords: ""
    # The login of the tools in the pods.
    clientUser: ""
    clientPassword: ""
    # In place of the passwords, with the keys server-password and client-password.
    existingSecret: ""
  # Servers and backups log in to each other, unless they have certificates. Kubernetes generates their secret.
  quorum:
    # Only in this chart: accept, send or require, the steps for a release from 0.6.0 or older. See docs/kubernetes.md.
    secretMode: ""
    # Only in this chart: an existing Secret with the key `token`, in place of the generated one.
    secretName: ""
    # Use the following users and passwords instead of that secret.
    enabled: false
    serverUsers: ""
    serverPasswords: ""
    learnerUser: ""
    learnerPassword: ""
    # With the keys quorum-server-password and quorum-learner-password.
    existingSecret: ""

tls:
  # Opens containerPorts.tls. The plain port stays open unless you set service.disableBaseClientPort.
  client: &tls
    enabled: false
    # Whether the other side needs a certificate: none, want or need. Default: none for clients, need for servers.
    auth: ""
    # With tls.key, tls.crt and ca.crt. With Java key stores instead, if you name their keys or passwords.
    existingSecret: ""
    # Default: zookeeper.keystore.jks and zookeeper.truststore.jks.
    existingSecretKeystoreKey: ""
    existingSecretTruststoreKey: ""
    keystorePassword: ""
    truststorePassword: ""
    # In place of the passwords.
    passwordsSecretName: ""
    passwordsSecretKeystoreKey: keystore-password
    passwordsSecretTruststoreKey: truststore-password
  quorum: *tls

# You cannot change these later.
persistence:
  # With false, a server loses its data with its pod.
  enabled: true
  size: ""
  # "-" selects volumes without a class.
  storageClass: ""
  accessModes: [ReadWriteOnce]
  annotations: {}
  labels: {}
  selector: {}
  # Only for a single server.
  existingClaim: ""
  dataLogDir: {size: 8Gi, selector: {}, existingClaim: ""}
# The path of a second volume, for the txn log.
dataLogDir: ""
# For storage that ignores fsGroup: an init container, as root, gives the volumes to the server's user.
volumePermissions: {enabled: false}

# Replaces the presets and oneServerPerNode.
affinity: {}
# soft, hard, or "" for none. Default: as oneServerPerNode says.
podAntiAffinityPreset: null
nodeAffinityPreset: {type: "", key: "", values: []}
topologySpreadConstraints: []
priorityClassName: ""
schedulerName: ""
podLabels: {}
hostAliases: []
dnsPolicy: ""
dnsConfig: {}
enableServiceLinks: false
automountServiceAccountToken: false
serviceAccount: {create: false, name: "", annotations: {}, automountServiceAccountToken: false}
extraVolumes: []
extraVolumeMounts: []
initContainers: []
sidecars: []
lifecycleHooks: {}
# Their fields replace those of the chart; `enabled: false` removes all.
containerSecurityContext: {}
startupProbe: {}
livenessProbe: {}
readinessProbe: {}

updateStrategy: {}
# The pause between restarts. A new pod has a new address, and Java clients cache the old one for 30 seconds.
minReadySeconds: 30
revisionHistoryLimit: null
pdb: {create: true, minAvailable: "", maxUnavailable: 1}

# You cannot change the first four later.
containerPorts: {client: 2181, tls: 3181, follower: 2888, election: 3888, adminServer: 8080, metrics: 7000}
service:
  type: ""
  ports: {client: 2181, tls: 3181}
  nodePorts: {client: "", tls: ""}
  disableBaseClientPort: false
  clusterIP: ""
  loadBalancerIP: ""
  loadBalancerSourceRanges: []
  externalTrafficPolicy: ""
  sessionAffinity: ""
  sessionAffinityConfig: {}
  extraPorts: []
  annotations: {}
  headless: {annotations: {}, servicenameOverride: ""}

networkPolicy:
  # Replaces `clients` and `metrics`. true: any address. false: pods with the label NAME-client=true, and those below.
  allowExternal: null
  ingressNSMatchLabels: {}
  ingressNSPodMatchLabels: {}
  extraIngress: []

metrics:
  # true adds the service NAME-metrics; false closes the port.
  enabled: null
  service: {type: ClusterIP, port: 9141, annotations: {}}
  serviceMonitor:
    enabled: false
    namespace: ""
    additionalLabels: {}
    interval: ""
    scrapeTimeout: ""
    honorLabels: false
    relabelings: []
    metricRelabelings: []
  prometheusRule: {enabled: false, namespace: "", additionalLabels: {}, rules: []}

# Set-ups of the image, for ImageTest. The host name is `server`.
#
# Given:    env, volumes, user, readOnly, entrypoint, args; `before` is a script of root in an earlier container.
# Expected: `exit`, or the `ports` that are open to other hosts, the server's `uid`, and that the health check and the
#           script `then` succeed; `log` lists parts of the output.
# `quick` rows run in every check.

nothing set:
  quick: true
  ports: [2181, 8080]
  uid: 1000
  log: [Started AdminServer, "PrepRequestProcessor (sid:0) started", "binding to port 0.0.0.0/0.0.0.0:2181"]
  then: |
    grep -x 1 /data/myid
    grep -x initLimit=5 /conf/zoo.cfg
    ls /tmp/hsperfdata_*/1
    curl -sf server:8080/commands/ruok
    curl -sf localhost:8080/console/
    curl -s -H 'Host: localhost' server:8080/console/ | grep 'Only localhost'
    curl -s -H 'Authorization: digest a:b' server:8080/commands/snapshot | grep 'Only localhost'

options of Java 8, and JMX:
  env: {JMXPORT: 9999, JVMFLAGS: "-XX:+UseConcMarkSweepGC -XX:MaxPermSize=64m -XX:+PrintGCDateStamps"}
  ports: [2181, 8080, 9999]
  uid: 1000
  then: ./bin/zkCli.sh create /a

the bundled Java has the modules of agents, and records flights:
  env: {SERVER_JVMFLAGS: "--add-modules=java.instrument,jdk.httpserver,java.desktop -XX:StartFlightRecording"}
  ports: [2181, 8080]
  uid: 1000
  then: jcmd 1 JFR.dump filename=/tmp/a.jfr && test -s /tmp/a.jfr

the first member is healthy before the others start:
  quick: true
  env: {ZOO_MY_ID: 2}
  volumes: [/conf]
  before: printf '%s\n' dataDir=/data initLimit=5 syncLimit=2 'server.1=localhost:2881:3881;2182'
    'server.2=0.0.0.0:2888:3888;2181' 'server.3=localhost:2883:3883;2183' >/conf/zoo.cfg
  ports: [2181, 2888, 3888, 8080]
  uid: 1000
  then: grep -x 2 /data/myid

a mounted configuration has the client port in its only server line:
  volumes: [/conf]
  before: printf '%s\n' dataDir=/data dataLogDir=/datalog 'server.1=localhost:2888:3888;2181' >/conf/zoo.cfg
  ports: [2181, 8080]
  uid: 1000
  then: zkCli.sh create /a && ls /datalog/version-2/log.*

official variables, and volumes of root:
  env: {ZOO_4LW_COMMANDS_WHITELIST: ruok, ZOO_CFG_EXTRA: admin.serverPort=8081}
  volumes: [/data, /datalog]
  before: chmod 755 /data /datalog
  ports: [2181, 8081]
  uid: 1000
  then: |
    echo ruok | nc -w 30 localhost 2181 | grep imok
    zkCli.sh create /a
    stat -c %U /datalog/version-2/log.* | grep -x zookeeper
    for login in ip 'digest a:b'; do
      curl -s -o /dev/null -w '%{http_code}' -H "Authorization: $login" server:8081/commands/snapshot | grep '40[13]'
    done
    curl -sf -o /dev/null -H "Authorization: Bearer $(cat /data/admin.token)" server:8081/commands/snapshot
    curl -s localhost:8081/console/ | grep 'Not found'

a volume at /data alone has all writes, and no log that the official image would reject:
  quick: true
  volumes: [/data]
  before: |
    packaging/container/start &
    until zkServer.sh status; do kill -0 $!; sleep 0.2; done
    zkCli.sh create /kept value
    kill $! && wait
    quorate history /kept --config /conf/zoo.cfg | grep create
    ! ls /data/version-2/log.*
  ports: [2181, 8080]
  uid: 1000
  then: zkCli.sh get /kept && ls /data/version-2/log.*

an arbitrary user on a read-only root:
  user: 4711
  readOnly: true
  volumes: [/data, /conf]
  ports: [2181, 8080]
  uid: 4711
  then: zkCli.sh create /a && test -z "$(find /data/version-2/{log,snapshot}.* /data/admin.token -perm /o=rwx)"

an entry point of one's own with gosu and the default variables:
  entrypoint: [bash, -euc]
  args:
    - |
      chown -R zookeeper "$ZOO_DATA_DIR" "$ZOO_DATA_LOG_DIR" "$ZOO_LOG_DIR"
      printf '%s\n' clientPort=2182 dataDir=$ZOO_DATA_DIR dataLogDir=$ZOO_DATA_LOG_DIR tickTime=$ZOO_TICK_TIME \
        initLimit=$ZOO_INIT_LIMIT syncLimit=$ZOO_SYNC_LIMIT admin.enableServer=$ZOO_ADMINSERVER_ENABLED >/tmp/own.cfg
      exec gosu zookeeper zkServer.sh start-foreground /tmp/own.cfg
  ports: [2182, 8080]
  uid: 1000

the official entry point without arguments writes the configuration:
  entrypoint: [sh, -c, "ZOO_TICK_TIME=500 /docker-entrypoint.sh && cat /conf/zoo.cfg"]
  exit: 0
  log: [tickTime=500]

the official entry point as the first process serves:
  entrypoint: [/docker-entrypoint.sh]
  ports: [2181, 8080]
  uid: 1000

a mounted script adds to the configuration:
  volumes: [/scripts]
  before: printf '%s\n' 'echo admin.serverPort=8082 >>/conf/zoo.cfg' 'zkServer.sh start' 'sleep 1d' >/scripts/start.sh
  args: [bash, /scripts/start.sh]
  ports: [2181, 8082]
  uid: 0
  then: ls /logs/*.out

a command that names the configuration runs though none can be written:
  volumes: [/conf]
  before: echo tickTime=7 >/conf/template.cfg
  args: [sh, -c, "cp /conf/template.cfg /conf/zoo.cfg && cat /conf/zoo.cfg"]
  exit: 0
  log: [tickTime=7]

a command computes the id:
  env: {ZOO_SERVERS: "server.7=0.0.0.0:2888:3888;2181"}
  args: [bash, -c, "export ZOO_MY_ID=7; exec /docker-entrypoint.sh zkServer.sh start-foreground"]
  ports: [2181, 8080]
  uid: 1000
  then: grep -x 7 /data/myid

zkServer.sh is the entry point:
  entrypoint: [zkServer.sh, start-foreground]
  ports: [2181, 8080]
  uid: 1000

java is the entry point:
  entrypoint: [bash, -c]
  args: ['java -cp "$(echo /apache-zookeeper-*)/lib/*" org.apache.zookeeper.server.quorum.QuorumPeerMain /conf/zoo_sample.cfg']
  ports: [2181]
  uid: 0

data where another image kept them:
  quick: true
  volumes: [/opt/zookeeper-3.4.13/data]
  before: mkdir -m 700 /opt/zookeeper-3.4.13/data/version-2 && touch $_/log.1
  exit: 2
  log: [There are data in /opt/zookeeper-3.4.13/data/version-2]

data elsewhere, and no entry point:
  volumes: [/zookeeper]
  before: mkdir -p /zookeeper/data/version-2 && touch $_/snapshot.0
  entrypoint: [sh, -c, "cp /conf/zoo_sample.cfg /conf/zoo.cfg && zkServer.sh start-foreground"]
  exit: 2
  log: [There are data in /zookeeper/data/version-2]

Bitnami without a word on authentication:
  env: {ZOO_SERVER_ID: 1}
  exit: 2
  log: [ALLOW_ANONYMOUS_LOGIN=yes]

Bitnami with anonymous clients:
  env: {ALLOW_ANONYMOUS_LOGIN: "yes"}
  volumes: [/bitnami]
  ports: [2181]
  uid: 1001
  then: |
    zkCli.sh create /a
    ls /bitnami/zookeeper/data/version-2/log.*
    curl -sf localhost:8080/commands/ruok
    curl -s -o /dev/null -w '%{http_code}' -H 'Authorization: ip' localhost:8080/commands/snapshot | grep '40[13]'
    curl -sf -o /dev/null -H "Authorization: Bearer $(cat /bitnami/zookeeper/data/admin.token)" localhost:8080/commands/snapshot

Bitnami with authentication, as its chart starts it:
  env: {ZOO_ENABLE_AUTH: "yes", ZOO_SERVER_USERS: a, ZOO_SERVER_PASSWORDS: b, ZOO_CLIENT_USER: a, ZOO_CLIENT_PASSWORD: b}
  user: 1001
  readOnly: true
  volumes: [/bitnami/zookeeper, /opt/bitnami/zookeeper/conf, /tmp]
  entrypoint: [/entrypoint.sh, /run.sh]
  ports: [2181]
  uid: 1001
  then: |
    /opt/bitnami/scripts/zookeeper/healthcheck.sh
    while [ -e /bitnami/zookeeper/data/restrictRoot ]; do sleep 0.2; done
    zkCli.sh getAcl / | grep sasl
    # /tmp is on the disk of the data, so the JVM maps no file there.
    test "$(grep -c hsperfdata /proc/1/maps)" = 0
    grep -xz -e -Xlog:async /proc/1/cmdline
    test "$(jps | grep Main)" = '1 QuorumPeerMain'

the first start of Confluent's usual compose file:
  quick: true
  env: {ZOOKEEPER_CLIENT_PORT: 2181, ZOOKEEPER_TICK_TIME: 2000}
  ports: [2181, 8080]
  uid: 1000
  log: [paths of the confluent image]

Confluent with JMX, a GC log and SASL:
  env:
    ZOOKEEPER_CLIENT_PORT: 32181
    ZOOKEEPER_TCP_KEEP_ALIVE: true
    ZOOKEEPER_AUTH_PROVIDER_SASL: org.apache.zookeeper.server.auth.SASLAuthenticationProvider
    JMX_PORT: 9101
    QUORATE_START_EMPTY: true
    KAFKA_OPTS: -Xloggc:/var/log/kafka/gc.log -Djava.security.auth.login.config=/etc/zookeeper/secrets/jaas
      -Dzookeeper.sessionRequireClientSASLAuth=true
  volumes: [/etc/zookeeper/secrets]
  before: printf '%s { org.apache.zookeeper.server.auth.DigestLoginModule required %s; };\n'
    Server 'user_a="b"' Client 'username="a" password="b"' >/etc/zookeeper/secrets/jaas
  ports: [32181, 8080, 9101]
  uid: 1000
  then: |
    mountpoint /var/lib/zookeeper
    grep -x tcpKeepAlive=true /etc/kafka/zookeeper.properties
    zookeeper-shell localhost:32181 create /a
    cub zk-ready localhost:32181 60
    curl -s -H 'Authorization: digest a:b' server:8080/commands/snapshot | grep 'Only localhost'
    curl -sf -o /dev/null -H "Authorization: Bearer $(cat /var/lib/zookeeper/data/admin.token)" server:8080/commands/snapshot

Confluent with only a TLS port:
  env:
    ZOOKEEPER_SECURE_CLIENT_PORT: 2182
    ZOOKEEPER_SSL_KEYSTORE_LOCATION: /secrets/keys.jks
    ZOOKEEPER_SSL_KEYSTORE_PASSWORD: password
    ZOOKEEPER_SSL_TRUSTSTORE_LOCATION: /secrets/keys.jks
    ZOOKEEPER_SSL_TRUSTSTORE_PASSWORD: password
  volumes: [/secrets]
  before: |
    keytool -genkeypair -keyalg EC -dname CN=elsewhere -keystore /secrets/keys.jks -storepass password
    printf 'zookeeper.ssl.%s\n' client.enable=true {key,trust}store.{location=/secrets/keys.jks,password=password} \
      endpoint.identification.algorithm= >/secrets/client
  entrypoint: [/etc/confluent/docker/run]
  ports: [2182, 8080]
  uid: 1000
  then: zookeeper-shell localhost:2182 -zk-tls-config-file /secrets/client create /a

Confluent's scripts one by one, with a login for the server alone:
  env: {ZOOKEEPER_CLIENT_PORT: 2181, KAFKA_OPTS: -Djava.security.auth.login.config=/tmp/jaas}
  args:
    - bash
    - -ec
    - |
      echo 'Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_a="b"; };' >/tmp/jaas
      /etc/confluent/docker/configure
      echo admin.enableServer=false >>/etc/kafka/zookeeper.properties
      exec zookeeper-server-start /etc/kafka/zookeeper.properties
  ports: [2181]
  uid: 1000
  then: cub zk-ready localhost:2181 60

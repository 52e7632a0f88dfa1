package io.quorate.container;

import static io.quorate.container.Table.copy;

import io.quorate.command.CommandException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Confluent's image `cp-zookeeper`.
record ConfluentDialect(Container container) implements Dialect {
    static final String DATA = "/var/lib/zookeeper/data";
    static final String LOGS = "/var/lib/zookeeper/log";

    private static final int USER = 1000;
    private static final String JMX = "-Dcom.sun.management.jmxremote";

    private static final Table TABLE = Table.of(
            copy("ZOOKEEPER_CLIENT_PORT", "clientPort"),
            copy("ZOOKEEPER_CLIENT_PORT_ADDRESS", "clientPortAddress"),
            copy("ZOOKEEPER_CLIENT_PORT_UNIFICATION", "client.portUnification"),
            copy("ZOOKEEPER_SECURE_CLIENT_PORT", "secureClientPort"),
            copy("ZOOKEEPER_TICK_TIME", "tickTime"),
            copy("ZOOKEEPER_INIT_LIMIT", "initLimit", "10"),
            copy("ZOOKEEPER_SYNC_LIMIT", "syncLimit", "5"),
            copy("ZOOKEEPER_MIN_SESSION_TIMEOUT", "minSessionTimeout"),
            copy("ZOOKEEPER_MAX_SESSION_TIMEOUT", "maxSessionTimeout"),
            copy("ZOOKEEPER_MAX_CLIENT_CNXNS", "maxClientCnxns"),
            copy("ZOOKEEPER_GLOBAL_OUTSTANDING_LIMIT", "globalOutstandingLimit"),
            copy("ZOOKEEPER_JUTE_MAX_BUFFER", "jute.maxbuffer"),
            copy("ZOOKEEPER_PRE_ALLOC_SIZE", "preAllocSize"),
            copy("ZOOKEEPER_SNAP_COUNT", "snapCount"),
            copy("ZOOKEEPER_FORCE_SYNC", "forceSync"),
            copy("ZOOKEEPER_FSYNC_WARNING_THRESHOLDMS", "fsync.warningthresholdms"),
            copy("ZOOKEEPER_AUTOPURGE_SNAP_RETAIN_COUNT", "autopurge.snapRetainCount"),
            copy("ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL", "autopurge.purgeInterval"),
            copy("ZOOKEEPER_SYNC_ENABLED", "syncEnabled"),
            copy("ZOOKEEPER_ELECTION_ALG", "electionAlg"),
            copy("ZOOKEEPER_LEADER_SERVES", "leaderServes"),
            copy("ZOOKEEPER_CNX_TIMEOUT", "cnxTimeout"),
            copy("ZOOKEEPER_QUORUM_LISTEN_ON_ALL_IPS", "quorumListenOnAllIPs"),
            copy("ZOOKEEPER_SERVER_CNXN_FACTORY", "serverCnxnFactory"),
            copy("ZOOKEEPER_SERVER_CNXN_SOCKET", "serverCnxnSocket"),
            copy("ZOOKEEPER_CLIENT_CNXN_SOCKET", "clientCnxnSocket"),
            copy("ZOOKEEPER_TCP_KEEP_ALIVE", "tcpKeepAlive"),
            copy("ZOOKEEPER_TRACE_FILE", "traceFile"),
            copy("ZOOKEEPER_4LW_COMMANDS_WHITELIST", "4lw.commands.whitelist"),
            copy("ZOOKEEPER_ADMIN_ENABLE_SERVER", "admin.enableServer"),
            copy("ZOOKEEPER_ADMIN_SERVER_ADDRESS", "admin.serverAddress"),
            copy("ZOOKEEPER_ADMIN_SERVER_PORT", "admin.serverPort"),
            copy("ZOOKEEPER_ADMIN_IDLE_TIMEOUT", "admin.idleTimeout"),
            copy("ZOOKEEPER_ADMIN_COMMAND_URL", "admin.commandURL"),
            copy("ZOOKEEPER_SKIP_ACL", "skipACL"),
            copy("ZOOKEEPER_AUTH_PROVIDER_SASL", "authProvider.sasl"),
            copy("ZOOKEEPER_AUTH_PROVIDER_X509", "authProvider.x509"),
            copy("ZOOKEEPER_X509_AUTHENTICATION_PROVIDER_SUPER_USER", "X509AuthenticationProvider.superUser"),
            copy("ZOOKEEPER_SSL_AUTH_PROVIDER", "ssl.authProvider"),
            tls("ZOOKEEPER_SSL_", "ssl."),
            copy("ZOOKEEPER_SSL_QUORUM", "sslQuorum"),
            tls("ZOOKEEPER_SSL_QUORUM_", "ssl.quorum."));

    private static final List<String> JVM_OPTIONS =
            List.of("KAFKA_HEAP_OPTS", "KAFKA_JVM_PERFORMANCE_OPTS", "KAFKA_OPTS", "EXTRA_ARGS");

    static final Set<String> VARIABLES = TABLE.variablesAnd(
            "ZOOKEEPER_SERVER_ID",
            "ZOOKEEPER_SERVERS",
            "ZOOKEEPER_GROUPS",
            "ZOOKEEPER_WEIGHTS",
            "ZOOKEEPER_LOG4J_ROOT_LOGLEVEL",
            "KAFKA_JMX_PORT",
            "KAFKA_JMX_HOSTNAME",
            "KAFKA_JMX_OPTS");

    /// Clients and the quorum have the same settings, behind different prefixes.
    private static Table tls(String variable, String key) {
        return Table.of(
                copy(variable + "CLIENT_AUTH", key + "clientAuth"),
                copy(variable + "KEYSTORE_LOCATION", key + "keyStore.location"),
                copy(variable + "KEYSTORE_PASSWORD", key + "keyStore.password"),
                copy(variable + "KEYSTORE_TYPE", key + "keyStore.type"),
                copy(variable + "TRUSTSTORE_LOCATION", key + "trustStore.location"),
                copy(variable + "TRUSTSTORE_PASSWORD", key + "trustStore.password"),
                copy(variable + "TRUSTSTORE_TYPE", key + "trustStore.type"),
                copy(variable + "ENABLED_PROTOCOLS", key + "enabledProtocols"),
                copy(variable + "CIPHER_SUITES", key + "ciphersuites"),
                copy(variable + "CONTEXT_SUPPLIER_CLASS", key + "context.supplier.class"),
                copy(variable + "HOSTNAME_VERIFICATION", key + "hostnameVerification"),
                copy(variable + "HANDSHAKE_DETECTION_TIMEOUT_MILLIS", key + "handshakeDetectionTimeoutMillis"),
                copy(variable + "CRL", key + "crl"),
                copy(variable + "OCPS", key + "ocsp"));
    }

    @Override
    public String name() {
        return "confluent";
    }

    @Override
    public boolean knows(String variable) {
        return VARIABLES.contains(variable) || JVM_OPTIONS.contains(variable);
    }

    @Override
    public Layout layout() {
        return new Layout("/etc/kafka/zookeeper.properties", DATA, LOGS, false, "/logs", USER, USER);
    }

    @Override
    public Map<String, String> keys() {
        Map<String, String> keys = TABLE.translate(variables());
        if (!keys.containsKey("secureClientPort")) {
            keys.putIfAbsent("clientPort", "2181");
        }
        List<String> servers = variables().list("ZOOKEEPER_SERVERS", ";");
        // A single entry means a standalone server.
        if (servers.size() > 1) {
            number("server", servers, keys);
            number("group", variables().list("ZOOKEEPER_GROUPS", ";"), keys);
            number("weight", variables().list("ZOOKEEPER_WEIGHTS", ";"), keys);
        }
        return keys;
    }

    private static void number(String prefix, List<String> values, Map<String, String> keys) {
        for (int i = 0; i < values.size(); i++) {
            keys.put(prefix + "." + (i + 1), values.get(i));
        }
    }

    @Override
    public String idVariable() {
        return "ZOOKEEPER_SERVER_ID";
    }

    @Override
    public void prepare(String data, Map<String, String> keys, Launch launch) throws IOException {
        var id = new IdFile(container, data);
        id.overwrite(variables(), idVariable());
        if (!id.exists() && variables().list("ZOOKEEPER_SERVERS", ";").size() > 1) {
            throw new CommandException("ZOOKEEPER_SERVERS lists an ensemble: set ZOOKEEPER_SERVER_ID to the position"
                    + " of this server in that list, from 1.");
        }
        launch.openHttpPort(keys, variables());
        // That image has ZooKeeper 3.8 or older, without these commands. It ignores JMXPORT.
        launch.keepZnodesLocal();
        launch.export("JMXDISABLE", "true");
        launch.logFrom(variables().get("ZOOKEEPER_LOG4J_ROOT_LOGLEVEL"));
        if (!variables().get("ZOOKEEPER_LOG4J_LOGGERS").isEmpty()) {
            container.warn("ZOOKEEPER_LOG4J_LOGGERS is ignored: Quorate has other loggers.");
        }
        addJmx(launch);
        for (String name : JVM_OPTIONS) {
            launch.addOptions(variables().get(name));
        }
    }

    private void addJmx(Launch launch) {
        String port = variables().number(variables().has("KAFKA_JMX_PORT") ? "KAFKA_JMX_PORT" : "JMX_PORT", "a port");
        if (port.isEmpty()) {
            launch.addOptions(variables().get("KAFKA_JMX_OPTS"));
            return;
        }
        launch.addOptions(variables().get("KAFKA_JMX_OPTS", JMX + ".authenticate=false " + JMX + ".ssl=false"));
        launch.addOptions(JMX + ".port=" + port + " " + JMX + ".rmi.port=" + port + " " + JMX + ".local.only=false");
        String host = variables().get("KAFKA_JMX_HOSTNAME");
        if (!host.isEmpty()) {
            launch.addOptions("-Djava.rmi.server.hostname=" + host);
        }
    }
}

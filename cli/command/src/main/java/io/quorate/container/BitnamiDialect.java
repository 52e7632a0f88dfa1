package io.quorate.container;

import static io.quorate.container.Table.copy;
import static io.quorate.container.Table.fixed;
import static io.quorate.container.Table.when;
import static io.quorate.container.Table.yesOrNo;

import io.quorate.command.CommandException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Bitnami's image, and its chart.
record BitnamiDialect(Container container) implements Dialect {
    static final String DATA = "/bitnami/zookeeper/data";
    static final String CONFIG = "/opt/bitnami/zookeeper/conf/zoo.cfg";
    static final String ANONYMOUS = "ALLOW_ANONYMOUS_LOGIN";
    static final String SEPARATOR = "[\\s,;]+";

    private static final String KEY_PREFIX = "ZOO_CFG_";
    private static final int USER = 1001;
    private static final Pattern SERVER =
            Pattern.compile("(\\S+:[0-9]+:[0-9]+(?::observer|:participant)?)(?:::([0-9]+))?");

    private static final Table TABLE = Table.of(
            copy("ZOO_PORT_NUMBER", "clientPort", "2181"),
            copy("ZOO_TICK_TIME", "tickTime", "2000"),
            copy("ZOO_INIT_LIMIT", "initLimit", "10"),
            copy("ZOO_SYNC_LIMIT", "syncLimit", "5"),
            copy("ZOO_PRE_ALLOC_SIZE", "preAllocSize"),
            copy("ZOO_SNAPCOUNT", "snapCount"),
            copy("ZOO_MAX_SESSION_TIMEOUT", "maxSessionTimeout", "40000"),
            copy("ZOO_MAX_CNXNS", "maxCnxns"),
            copy("ZOO_MAX_CLIENT_CNXNS", "maxClientCnxns", "60"),
            copy("ZOO_AUTOPURGE_INTERVAL", "autopurge.purgeInterval", "0"),
            copy("ZOO_AUTOPURGE_RETAIN_COUNT", "autopurge.snapRetainCount", "3"),
            copy("ZOO_4LW_COMMANDS_WHITELIST", "4lw.commands.whitelist", "srvr, mntr"),
            copy("ZOO_PEER_TYPE", "peerType"),
            yesOrNo("ZOO_RECONFIG_ENABLED", "reconfigEnabled"),
            yesOrNo("ZOO_LISTEN_ALLIPS_ENABLED", "quorumListenOnAllIPs"),
            fixed("electionPortBindRetry", "0"),
            yesOrNo("ZOO_ENABLE_ADMIN_SERVER", "admin.enableServer"),
            copy("ZOO_ADMIN_SERVER_ADDRESS", "admin.serverAddress"),
            copy("ZOO_ADMIN_SERVER_PORT_NUMBER", "admin.serverPort"),
            when("ZOO_FIPS_MODE", fixed("fips-mode", "true")),
            when(
                    "ZOO_ENABLE_PROMETHEUS_METRICS",
                    fixed(
                            "metricsProvider.className",
                            "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider"),
                    copy("ZOO_PROMETHEUS_METRICS_PORT_NUMBER", "metricsProvider.httpPort", "7000")),
            when(
                    "ZOO_ENABLE_AUTH",
                    fixed("authProvider.1", "org.apache.zookeeper.server.auth.SASLAuthenticationProvider")),
            when(
                    "ZOO_ENABLE_QUORUM_AUTH",
                    fixed("quorum.auth.enableSasl", "true"),
                    fixed("quorum.auth.learnerRequireSasl", "true"),
                    fixed("quorum.auth.serverRequireSasl", "true")),
            when(
                    "ZOO_TLS_CLIENT_ENABLE",
                    copy("ZOO_TLS_PORT_NUMBER", "secureClientPort", "3181"),
                    copy("ZOO_TLS_CLIENT_AUTH", "ssl.clientAuth"),
                    copy("ZOO_TLS_CLIENT_KEYSTORE_FILE", "ssl.keyStore.location"),
                    copy("ZOO_TLS_CLIENT_KEYSTORE_TYPE", "ssl.keyStore.type"),
                    copy("ZOO_TLS_CLIENT_KEYSTORE_PASSWORD", "ssl.keyStore.password"),
                    copy("ZOO_TLS_CLIENT_TRUSTSTORE_FILE", "ssl.trustStore.location"),
                    copy("ZOO_TLS_CLIENT_TRUSTSTORE_TYPE", "ssl.trustStore.type"),
                    copy("ZOO_TLS_CLIENT_TRUSTSTORE_PASSWORD", "ssl.trustStore.password")),
            when(
                    "ZOO_TLS_QUORUM_ENABLE",
                    fixed("sslQuorum", "true"),
                    copy("ZOO_TLS_QUORUM_CLIENT_AUTH", "ssl.quorum.clientAuth"),
                    copy("ZOO_TLS_QUORUM_KEYSTORE_FILE", "ssl.quorum.keyStore.location"),
                    copy("ZOO_TLS_QUORUM_KEYSTORE_TYPE", "ssl.quorum.keyStore.type"),
                    copy("ZOO_TLS_QUORUM_KEYSTORE_PASSWORD", "ssl.quorum.keyStore.password"),
                    copy("ZOO_TLS_QUORUM_TRUSTSTORE_FILE", "ssl.quorum.trustStore.location"),
                    copy("ZOO_TLS_QUORUM_TRUSTSTORE_TYPE", "ssl.quorum.trustStore.type"),
                    copy("ZOO_TLS_QUORUM_TRUSTSTORE_PASSWORD", "ssl.quorum.trustStore.password")));

    static final Set<String> VARIABLES = TABLE.variablesAnd(
            "ZOO_SERVER_ID",
            "ZOO_SERVERS",
            "ZOO_DATA_LOG_DIR",
            "ZOO_HEAP_SIZE",
            "ZOO_LOG_LEVEL",
            "ZOO_SERVER_USERS",
            "ZOO_SERVER_PASSWORDS",
            "ZOO_CLIENT_USER",
            "ZOO_CLIENT_PASSWORD",
            "ZOO_QUORUM_SERVER_USERS",
            "ZOO_QUORUM_SERVER_PASSWORDS",
            "ZOO_QUORUM_LEARNER_USER",
            "ZOO_QUORUM_LEARNER_PASSWORD");

    @Override
    public String name() {
        return "bitnami";
    }

    @Override
    public boolean knows(String variable) {
        return isKey(variable)
                || VARIABLES.contains(variable)
                || VARIABLES.contains(variable.replaceFirst(Variables.FILE_SUFFIX + "$", ""));
    }

    /// `ZOO_CFG_EXTRA` is the official image's.
    private static boolean isKey(String variable) {
        return variable.startsWith(KEY_PREFIX) && !variable.equals("ZOO_CFG_EXTRA");
    }

    @Override
    public Variables variables() {
        return container.variables().withFilesOf(container);
    }

    @Override
    public Layout layout() {
        String logs = variables().get("ZOO_DATA_LOG_DIR", DATA);
        return new Layout(CONFIG, DATA, logs, true, "/opt/bitnami/zookeeper/logs", USER, 0);
    }

    @Override
    public Map<String, String> keys() {
        Map<String, String> keys = TABLE.translate(variables());
        // Its older versions open the port to all hosts, the newest to none. Loopback serves health checks.
        if (variables().get("ZOO_ENABLE_ADMIN_SERVER").isEmpty()) {
            keys.put("admin.enableServer", "true");
            keys.remove("admin.serverAddress");
        }
        addServers(keys);
        for (String name : variables().names()) {
            if (isKey(name)) {
                keys.put(
                        name.substring(KEY_PREFIX.length()).replace('_', '.'),
                        variables().direct(name).strip());
            }
        }
        return keys;
    }

    private void addServers(Map<String, String> keys) {
        List<String> servers = variables().list("ZOO_SERVERS", SEPARATOR);
        for (int i = 0; i < servers.size(); i++) {
            Matcher server = SERVER.matcher(servers.get(i));
            if (!server.matches() || servers.get(i).contains("=")) {
                throw new CommandException("ZOO_SERVERS has " + servers.get(i)
                        + ": expected HOST:PORT:PORT, or HOST:PORT:PORT::ID, as in Bitnami's image.");
            }
            String key = "server." + (server.group(2) == null ? String.valueOf(i + 1) : server.group(2));
            // Bitnami's image always appends the client port, with which Curator 5.5 and older lose their chroot. But
            // `reconfig -add` needs one, and Curator would then connect only to the added server.
            boolean listsPort = variables().isYes("ZOO_RECONFIG_ENABLED");
            String line = server.group(1) + (listsPort ? ";" + keys.get("clientPort") : "");
            // A single entry means a standalone server.
            if (servers.size() > 1 && keys.put(key, line) != null) {
                throw new CommandException("ZOO_SERVERS has " + key + " twice: give each server an id of its own.");
            }
        }
    }

    @Override
    public String idVariable() {
        return "ZOO_SERVER_ID";
    }

    @Override
    public void prepare(String data, Map<String, String> keys, Launch launch) throws IOException {
        if (!variables().isYes(ANONYMOUS) && !variables().isYes("ZOO_ENABLE_AUTH")) {
            throw new CommandException("This is a set-up of Bitnami's image, which does not start without"
                    + " authentication: set ZOO_ENABLE_AUTH=yes, or " + ANONYMOUS + "=yes to admit any client.");
        }
        var logins = new BitnamiLogins(container, variables());
        logins.writeJaas(launch);
        String heap = variables().number("ZOO_HEAP_SIZE", "the heap in MB, such as 1024");
        if (!heap.isEmpty()) {
            launch.export("ZK_SERVER_HEAP", heap);
        }
        var id = new IdFile(container, data);
        boolean isNew = !id.exists() && !container.hasHistory(data);
        if (isNew
                && variables().get("ZOO_SERVER_ID", "1").strip().equals("1")
                && !logins.clients().isEmpty()) {
            RootRestriction.request(container);
        }
        id.writeIfAbsent(this);
        if (RootRestriction.isRequested(container)) {
            launch.export("QUORATE_RESTRICT_ROOT", "true");
        }
        launch.export("JVMFLAGS", variables().get("JVMFLAGS"));
        launch.logFrom(variables().get("ZOO_LOG_LEVEL"));
    }
}

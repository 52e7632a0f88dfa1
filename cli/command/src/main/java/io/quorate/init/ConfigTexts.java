package io.quorate.init;

import static io.quorate.model.ShellWord.quoted;
import static io.quorate.runtime.configuration.ConfigText.escaped;

import io.quorate.admin.users.AccessReport;
import io.quorate.command.ClientConfiguration;
import io.quorate.init.InitSettings.Port;
import java.util.List;
import java.util.stream.Collectors;

/// The text of the configuration files of servers, commands and clients.
final class ConfigTexts {
    static final String SERVER_KEYS = "server.pem";
    static final String CLIENT_KEYS = "client.pem";
    static final String CLIENT_CONFIGURATION = "client.properties";

    /// The certificate of the authority that signs for servers and the operator.
    static final String AUTHORITY = "authority.pem";

    /// The certificates of both authorities.
    static final String CLIENT_AUTHORITIES = "client-authorities.pem";

    /// Without TLS, servers and backups log in to each other with the content of this file.
    static final String SECRET = "quorum.secret";

    private ConfigTexts() {}

    /// @param voters without `self` if it joins a running ensemble
    static String zooCfg(InitSettings settings, Host self, List<Host> voters, boolean hasSecret) {
        String directory = settings.configDirectory(self);
        return """
                # Server %d, on %s. The manual explains each key in keys.md.

                tickTime=2000
                initLimit=10
                syncLimit=5

                # With a second disk, also set dataLogDir.
                dataDir=%s
                autopurge.purgeInterval=1
                # Empty servers begin an ensemble only when all voters run, because a missing one may have the data.
                firstElection=all
                # Enable this once the ensemble runs: the servers then begin no new history even if all disks are lost.
                #db.autocreate=false

                # The members at the first start. Change them with quorate members, which writes to reconfigDirectory.
                %s
                reconfigEnabled=true
                reconfigDirectory=%3$s
                standaloneEnabled=false
                %s
                # The super user's password is in the operator's client.properties.
                DigestAuthenticationProvider.superDigest=%s

                # Metrics for Prometheus, and the console.
                metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
                metricsProvider.httpPort=%d
                admin.serverPort=%d
                # For the commands of quorate. Every client can send these words, and sees addresses and busy paths.
                # cons, dump and wchc add details to top, but list session ids, with which a client can take over a session.
                4lw.commands.whitelist=srvr,mntr,conf,envi,hash,ruok,isro,stat,hotp,load,sess,conn,hour
                %s""".formatted(
                        self.id(),
                        self.name(),
                        escaped(settings.dataDirectory(self)),
                        members(settings, self, voters),
                        clientPort(settings, self) + addresses(self),
                        settings.superDigest(),
                        settings.port(Port.METRICS),
                        settings.port(Port.ADMIN),
                        settings.secure() ? serverTls(directory) : hasSecret ? serverSecret(directory) : "");
    }

    private static String members(InitSettings settings, Host self, List<Host> voters) {
        String lines =
                voters.stream().map(host -> settings.serverLine(host, true)).collect(Collectors.joining("\n"));
        // As voters in their own lists, new servers could form a quorum among themselves.
        return voters.contains(self) ? lines : lines + "\n" + settings.serverLine(self, false);
    }

    private static String clientPort(InitSettings settings, Host self) {
        String key = settings.secure() ? "secureClientPort" : "clientPort";
        String address = self.isLoopback() ? key + "Address=" + self.name() + "\n" : "";
        String why =
                "# Not in the lines above, from which Curator 5.5 and older would take it, and lose their chroot.\n";
        return settings.unlistedClientPorts() ? why + key + "=" + settings.clientPort() + "\n" + address : "";
    }

    private static String addresses(Host self) {
        return self.isLoopback() ? """

                # The servers share a machine, so each listens at its own address only.
                admin.serverAddress=%s
                metricsProvider.httpHost=%1$s
                """.formatted(self.name()) : """

                # A host may resolve its own name to a loopback address, as Debian does, or be behind NAT.
                quorumListenOnAllIPs=true
                """;
    }

    private static String serverSecret(String directory) {
        return """

                # Servers and backups log in to each other, on the quorum port and on the election port.
                quorum.auth.secretPath=%s/%s
                """.formatted(escaped(directory), SECRET);
    }

    private static String serverTls(String directory) {
        return """

                # Clients need a certificate, the console needs dataDir/admin.token, and the super user owns the root.
                hardened=true
                ssl.keyStore.location=%1$s/%2$s
                ssl.trustStore.location=%1$s/%3$s

                # The certificates of applications are not accepted between servers.
                sslQuorum=true
                ssl.quorum.keyStore.location=%1$s/%2$s
                ssl.quorum.trustStore.location=%1$s/%4$s
                """.formatted(escaped(directory), SERVER_KEYS, CLIENT_AUTHORITIES, AUTHORITY);
    }

    /// What a step of `quorate secure` appends to `zoo.cfg`, whose last line may be unfinished.
    static String step(int step, String directory, AccessReport.Ports ports) {
        String clients = """
        client.portUnification=true
        ssl.keyStore.location=%1$s/%2$s
        ssl.trustStore.location=%1$s/%3$s
        """.formatted(escaped(directory), SERVER_KEYS, CLIENT_AUTHORITIES);
        String peers = """
        portUnification=true
        ssl.quorum.keyStore.location=%1$s/%2$s
        ssl.quorum.trustStore.location=%1$s/%3$s
        """.formatted(escaped(directory), SERVER_KEYS, AUTHORITY);
        // With `hardened`, TLS would change which logins count.
        String logins = ports.requiredSchemes().isEmpty()
                ? ""
                : "enforce.auth.schemes=" + String.join(",", ports.requiredSchemes()) + "\n";
        return "\n# Step " + step + " of quorate secure.\n"
                + switch (step) {
                    case 1 -> clients + logins + (ports.standalone() ? "" : peers);
                    case 2 -> "sslQuorum=true\n";
                    case 3 -> "portUnification=false\n";
                    default ->
                        "enforce.auth.enabled=true\nenforce.auth.schemes=x509\n"
                                + (logins.isEmpty() ? "" : "sessionRequireClientSASLAuth=false\n");
                };
    }

    /// `zookeeper-env.sh`
    static String environment(InitSettings settings, Host self) {
        String heap = """
                # Read by the scripts in bin.

                # The heap in MB; see limits.md in the manual.
                #ZK_SERVER_HEAP=1000
                """;
        return !settings.secure() ? heap : heap + """
                # For quorate and zkServer.sh status, as the only client port requires TLS.
                %s
                """.formatted(hostClientExport(settings.configDirectory(self)));
    }

    /// The line of `zookeeper-env.sh` that names the file of {@link #hostClient}.
    static String hostClientExport(String directory) {
        return "[ -n \"${%1$s:-}\" ] || export %1$s=%2$s"
                .formatted(ClientConfiguration.VARIABLE, quoted(directory + "/" + CLIENT_CONFIGURATION));
    }

    /// For commands on a server's host.
    static String hostClient(String directory) {
        return "# For commands on this host. They use the server's certificate, and are not the super user.\n"
                + clientTls(directory, SERVER_KEYS);
    }

    static String operator(boolean secure, String directory, String credentials) {
        String login = """
                # For the commands of quorate: name this file in %s.

                %s""".formatted(
                        ClientConfiguration.VARIABLE,
                        credentials.isEmpty() ? "" : "# The super user.\nquorate.auth=" + credentials + "\n");
        return !secure
                ? login + """

                # For quorate backup, which connects as a server does. If you move this directory, change the path.
                quorum.auth.secretPath=%s/%s
                """.formatted(escaped(directory), SECRET)
                : login + """

                # If you move this directory, change the paths.
                %s
                # For quorate backup, which connects as a server does.
                sslQuorum=true
                ssl.quorum.keyStore.location=%2$s/%3$s
                ssl.quorum.trustStore.location=%2$s/%4$s
                """.formatted(clientTls(directory, CLIENT_KEYS), escaped(directory), CLIENT_KEYS, AUTHORITY);
    }

    static String application(String directory) {
        return """
                # For ZooKeeper's Java client, Curator and the commands of quorate. If you move this directory, change the paths.
                zookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty
                """ + clientTls(directory, CLIENT_KEYS);
    }

    /// Kafka spells the keys differently.
    ///
    /// @param connectString empty for brokers that run already
    static String kafka(String directory, String connectString) {
        return """
                # Add these lines to server.properties of Kafka's brokers. If you move this directory, change the paths.
                %szookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty
                zookeeper.ssl.client.enable=true
                zookeeper.ssl.keystore.location=%2$s/%3$s
                zookeeper.ssl.truststore.location=%2$s/%4$s
                %5$s""".formatted(
                        connectString.isEmpty() ? "" : "zookeeper.connect=" + connectString + "\n",
                        escaped(directory),
                        CLIENT_KEYS,
                        AUTHORITY,
                        connectString.isEmpty() ? "" : "zookeeper.set.acl=true\n");
    }

    private static String clientTls(String directory, String keys) {
        return """
                zookeeper.client.secure=true
                zookeeper.ssl.keyStore.location=%1$s/%2$s
                zookeeper.ssl.trustStore.location=%1$s/%3$s
                """.formatted(escaped(directory), keys, AUTHORITY);
    }
}

package io.quorate.runtime.configuration;

import io.quorate.auth.AuthSettings;
import io.quorate.model.ServerId;
import io.quorate.operation.WriteSettings;
import io.quorate.replica.CleanerSettings;
import io.quorate.replica.MembershipSettings;
import io.quorate.replica.PeerLimits;
import io.quorate.replica.ServiceSettings;
import io.quorate.replica.SnapshotLimits;
import io.quorate.sasl.Login;
import io.quorate.sasl.PrincipalNames;
import io.quorate.storage.snapshot.SnapshotForm;
import io.quorate.transport.tls.TlsSettings;
import io.quorate.tree.TtlForms;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.Member;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// All that a server is told by its operator.
///
/// @param file where it was read from; null if the process was started with a port and a directory
/// @param clientTls null if clients speak in the open, and always will
/// @param peerTls null if the servers of the ensemble do
/// @param clientSasl null if clients cannot prove by SASL who they are
/// @param peerSasl null if the servers of the ensemble need not
/// @param fourLetterWords the words clients may ask; `*` for all
/// @param warnings sentences for the log, once
public record ServerConfig(
        @Nullable Path file,
        Membership membership,
        Timing timing,
        PeerTiming peers,
        Clients clients,
        @Nullable ClientTls clientTls,
        @Nullable PeerTls peerTls,
        @Nullable ClientSasl clientSasl,
        @Nullable PeerSasl peerSasl,
        Directories directories,
        Storage storage,
        AuthSettings auth,
        Znodes znodes,
        Set<String> fourLetterWords,
        Admin admin,
        Monitoring monitoring,
        List<String> warnings) {
    public ServerConfig {
        fourLetterWords = Set.copyOf(fourLetterWords);
        warnings = List.copyOf(warnings);
    }

    /// Who this server is and with whom it decides.
    ///
    /// @param standalone whether it decides alone, without election and quorum port
    /// @param configurations the one in force, and the one that was proposed when the server stopped
    /// @param settings what may become of them
    /// @param severalAddresses whether a server may have more than one address
    /// @param listenOnAllAddresses whether election and quorum port are bound to every address
    /// @param observerMasterPort where followers serve observers; 0 for nowhere
    /// @param bindTries how often a busy election port is tried; 0 for ever
    /// @param oracle the file that says whether this server may go on without the other of two; null for
    /// none
    /// @param rewritten the file that says what reconfigurations have made of the ensemble; null if there are none
    public record Membership(
            ServerId self,
            boolean standalone,
            Configurations configurations,
            MembershipSettings settings,
            ServiceSettings service,
            boolean severalAddresses,
            boolean listenOnAllAddresses,
            int observerMasterPort,
            int connectTimeoutMillis,
            int bindTries,
            @Nullable Path oracle,
            @Nullable Path rewritten) {
        /// Who belongs to it, as the files say.
        public EnsembleConfig ensemble() {
            return configurations.current();
        }

        /// This server's own line; an ensemble always has it.
        public Member own() {
            Member own = ensemble().member(self);
            if (own == null) {
                throw new IllegalStateException("server " + self + " is not in its own ensemble");
            }
            return own;
        }
    }

    /// What znodes there may be, and which go by themselves.
    ///
    /// @param ttlForms what a TTL looks like in a snapshot
    public record Znodes(WriteSettings writes, CleanerSettings cleaner, TtlForms ttlForms) {}

    /// Limits of sessions, and of peers in ticks.
    public record Timing(
            int tickMillis,
            int minSessionTimeoutMillis,
            int maxSessionTimeoutMillis,
            int initLimitTicks,
            int syncLimitTicks) {}

    /// How patient this server is with the others.
    ///
    /// @param helloTimeoutMillis how long one that dials may take to say who it is
    /// @param betweenDialsMillis between two tries to reach a leader
    /// @param keepAlive whether the system looks after connections for elections on which nothing is said
    public record PeerTiming(PeerLimits limits, int helloTimeoutMillis, int betweenDialsMillis, boolean keepAlive) {}

    /// The port for clients.
    ///
    /// @param host the address to bind; null for all
    /// @param port -1 for none, 0 for any that is free
    /// @param backlog -1 for the platform's own
    /// @param maxPerAddress connections per client address; 0 for no limit
    /// @param maxConnections connections in all; 0 for no limit
    /// @param slowRequestMillis requests that take longer are logged; 0: none is
    public record Clients(
            @Nullable String host,
            int port,
            int backlog,
            int maxPerAddress,
            int maxConnections,
            int maxFrameBytes,
            int outstandingLimit,
            int handshakeTimeoutMillis,
            int slowRequestMillis,
            Throttling throttling) {}

    /// @param unified whether the usual port takes clients that begin with TLS, too
    /// @param host of the port that takes no others; null for all addresses
    /// @param port -1 if there is none
    public record ClientTls(
            TlsSettings settings, boolean unified, @Nullable String host, int port) {}

    /// @param encrypted whether this server begins with TLS, and wants the others to
    /// @param unified whether the others may begin with TLS or without
    public record PeerTls(TlsSettings settings, boolean encrypted, boolean unified) {}

    /// @param section of the JAAS configuration
    /// @param passwords of users beside those of the section
    public record ClientSasl(
            String section, Map<String, String> passwords, PrincipalNames names, Login.Renewal renewal) {
        public ClientSasl {
            passwords = Map.copyOf(passwords);
        }

        /// Without the passwords.
        @Override
        public String toString() {
            return "ClientSasl[section=" + section + ", names=" + names + "]";
        }
    }

    /// @param learner the section of the JAAS configuration with which this server says who it is; null if it need not
    /// @param server the section with those who may dial
    /// @param required whether others are turned away
    /// @param principal of each server, for Kerberos
    public record PeerSasl(
            @Nullable String learner, String server, boolean required, String principal, Login.Renewal renewal) {}

    /// What slows clients down or turns them away when there are too many; everything is off unless it is asked for.
    ///
    /// @param maxRequests unanswered requests at which others wait; 0 for no limit
    /// @param maxWaitMillis requests that have waited longer are refused; 0: never
    /// @param largeRequestBytes the size from which requests are large; -1: none is
    /// @param largeRequestsBytes what all large ones together may have
    public record Throttling(
            int maxRequests,
            int maxWaitMillis,
            int largeRequestBytes,
            int largeRequestsBytes,
            ConnectionTokens connectionTokens) {}

    /// The bucket from which each handshake takes.
    ///
    /// @param size 0 for no limit
    /// @param freezeMillis the least time between two changes of the chance to be turned away; -1: there is none
    public record ConnectionTokens(
            int size,
            int fillMillis,
            int fillCount,
            int freezeMillis,
            double dropIncrease,
            double dropDecrease,
            double decreaseRatio,
            int forNewSession,
            int forResumedSession) {}

    /// The HTTP interface for operators.
    ///
    /// @param port 0 for any that is free
    /// @param commandsPath where ZooKeeper's commands are
    /// @param changes whether znodes can be changed in the console
    /// @param snapshots what can be done with whole snapshots
    /// @param tls null if operators ask in the open
    /// @param token the file with what they must know; null if they need not
    /// @param metrics other ports, for Prometheus alone
    public record Admin(
            boolean enabled,
            String host,
            int port,
            String commandsPath,
            boolean changes,
            SnapshotCommands snapshots,
            @Nullable AdminTls tls,
            @Nullable Path token,
            List<MetricsPort> metrics) {
        public Admin {
            metrics = List.copyOf(metrics);
        }

        /// With one port for Prometheus or none, as in 0.1.0.
        public Admin(
                boolean enabled,
                String host,
                int port,
                String commandsPath,
                boolean changes,
                SnapshotCommands snapshots,
                @Nullable AdminTls tls,
                @Nullable Path token,
                @Nullable MetricsPort metrics) {
            this(
                    enabled,
                    host,
                    port,
                    commandsPath,
                    changes,
                    snapshots,
                    tls,
                    token,
                    metrics == null ? List.of() : List.of(metrics));
        }
    }

    /// @param interval in which each of the two can be asked for once
    public record SnapshotCommands(boolean mayTake, boolean mayRestore, Duration interval) {
        /// ZooKeeper's.
        public static final SnapshotCommands USUAL = new SnapshotCommands(true, true, Duration.ofMinutes(5));
    }

    /// @param alsoPlain whether one may ask without TLS as well
    public record AdminTls(TlsSettings settings, boolean alsoPlain) {}

    /// @param withJvm whether the numbers of the JVM are shown as well
    /// @param tls null where only HTTP is spoken
    public record MetricsPort(
            String host,
            int port,
            boolean withJvm,
            @Nullable AdminTls tls) {
        /// Without TLS, as in 0.1.0.
        public MetricsPort(String host, int port, boolean withJvm) {
            this(host, port, withJvm, null);
        }
    }

    /// What a server watches about itself on request.
    ///
    /// @param pauses null if nobody looks for them
    /// @param pathReports null if the log tells nothing of them
    /// @param traces where slow requests are sent as traces; null if they are not
    public record Monitoring(
            @Nullable Pauses pauses,
            @Nullable PathReports pathReports,
            @Nullable URI traces) {}

    /// Times in which the process stands still.
    ///
    /// @param sleepMillis how long the one who looks for them sleeps
    /// @param infoMillis longer ones are logged
    /// @param warnMillis longer ones are logged as warnings
    public record Pauses(int sleepMillis, int infoMillis, int warnMillis) {}

    /// How often the log tells which paths are used most.
    ///
    /// @param paths so many at most
    public record PathReports(int firstMinutes, int everyMinutes, int paths) {}

    /// The directories the operator named; data lie in `version-2` below them.
    ///
    /// @param mayCreate whether missing ones are made
    public record Directories(Path data, Path log, boolean mayCreate) {
        /// The name of the format, and of the folder below each directory.
        private static final String FORMAT = "version-2";

        public Path snapshots() {
            return data.resolve(FORMAT);
        }

        public Path logs() {
            return log.resolve(FORMAT);
        }
    }

    /// @param snapshotLimits what is logged between snapshots, at most
    /// @param snapshotForm how they are written
    /// @param preallocationBytes by how much a log file grows
    /// @param logSizeLimitBytes the size at which a new log file is begun; 0 for no limit
    /// @param sync whether a flush of the log waits for the disk
    /// @param mayStartEmpty whether an empty directory is a new server; otherwise only with the file `initialize`
    /// @param trustEmptySnapshot whether a log without a snapshot is a complete one
    /// @param recentTxns how many txns are kept in memory for learners that lag behind
    /// @param maxRecordBytes the largest txn that is read
    /// @param maxTxnBytes the largest txn that is proposed
    /// @param flushWarningMillis flushes of the log that take longer are logged
    /// @param purgeInterval zero for never
    public record Storage(
            SnapshotLimits snapshotLimits,
            SnapshotForm snapshotForm,
            long preallocationBytes,
            long logSizeLimitBytes,
            boolean sync,
            boolean mayStartEmpty,
            boolean trustEmptySnapshot,
            int recentTxns,
            int maxRecordBytes,
            int maxTxnBytes,
            int flushWarningMillis,
            int retainedSnapshots,
            Duration purgeInterval) {
        /// With the type that `snapshotForm` had in 0.1.0.
        public Storage(
                SnapshotLimits snapshotLimits,
                io.quorate.storage.SnapshotForm snapshotForm,
                long preallocationBytes,
                long logSizeLimitBytes,
                boolean sync,
                boolean mayStartEmpty,
                boolean trustEmptySnapshot,
                int recentTxns,
                int maxRecordBytes,
                int maxTxnBytes,
                int flushWarningMillis,
                int retainedSnapshots,
                Duration purgeInterval) {
            this(
                    snapshotLimits,
                    new SnapshotForm(
                            SnapshotForm.Compression.valueOf(
                                    snapshotForm.compression().name()),
                            snapshotForm.sections()),
                    preallocationBytes,
                    logSizeLimitBytes,
                    sync,
                    mayStartEmpty,
                    trustEmptySnapshot,
                    recentTxns,
                    maxRecordBytes,
                    maxTxnBytes,
                    flushWarningMillis,
                    retainedSnapshots,
                    purgeInterval);
        }
    }
}

package io.quorate.runtime.configuration;

import io.quorate.model.NearestName;
import io.quorate.zab.quorum.ConfigLines;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// All keys of ZooKeeper 3.10, each once, with how this server treats them. `docs/keys.md` describes each.
final class KnownKeys {
    static final String PREFIX = "zookeeper.";

    enum Trait {
        IMPLEMENTED,
        /// Tunes ZooKeeper internals which do not exist here, or enables what this server always does.
        WITHOUT_EFFECT,
        /// Setting it causes a warning.
        NOT_YET_SUPPORTED,
        /// ZooKeeper reads it only from the file. It turns all other keys into system properties.
        FILE_ONLY,
        /// The value may contain `#` or quotes, and servers write such values themselves.
        FILE_NAME,
        /// Can disable ACLs or lose acknowledged writes. So the value is used exactly as ZooKeeper reads
        /// it, including comments and quotes.
        VERBATIM,
        /// Its system property has no prefix `zookeeper.`.
        NO_PREFIX,
        /// Takes effect with `quorate reload`.
        RELOADABLE,
        /// Also takes effect as soon as the file changes. Add no keys: operators prepare files for a later restart.
        WATCHED
    }

    private static final Map<String, Set<Trait>> KEYS = new LinkedHashMap<>();

    static {
        declare(Set.of(Trait.IMPLEMENTED), """
                observer.election.DelayMs observer.reconnectDelayMs reconfigDirectory permanentServers
                joinAs advertisedClientHost
                stopKeepsQuorum snapCount snapSizeLimitInKb snapshot.compression.method digest.enabled
                closeSessionTxn.enabled serializeLastProcessedZxid.enabled fastleader.minNotificationInterval
                fastleader.maxNotificationInterval quorumCnxnTimeoutMs tcpKeepAlive
                leaderConnectDelayDuringRetryMs leader.maxTimeToWaitForEpoch forceSnapshotSync
                leader.maxConcurrentSnapSyncs leader.maxConcurrentDiffSyncs txnLogSizeLimitInKb preAllocSize
                commitLogCount snapshot.trust.empty datadir.autocreate db.autocreate healFromPeers
                fileCheckBytesPerSecond purgeWhenDiskIsLow directLogWrites
                DigestAuthenticationProvider.superDigest DigestAuthenticationProvider.digestAlg
                DigestAuthenticationProvider.enabled sessionRequireClientSASLAuth enforce.auth.enabled
                enforce.auth.schemes enableEagerACLCheck ensembleAuthName audit.enable audit.reads traceEndpoint
                pathStats.enabled pathStats.initialDelay pathStats.delay pathStats.topPathMax
                client.portUnification leaderServes linearizableReads watchHistoryBytes extensionOperations
                earlyCommits
                cnxTimeout electionPortBindRetry largeRequestThreshold request_throttle_stall_time
                snapshotSizeFactor request_throttle_drop_stale request_stale_connection_check
                request_stale_latency_check admin.enableServer admin.serverAddress admin.serverPort
                admin.commandURL admin.portUnification admin.forceHttps admin.needClientAuth
                admin.tokenPath hardened
                admin.rateLimiterIntervalInMS metricsProvider.httpsPort metricsProvider.ssl.need.client.auth
                metricsProvider.ssl.want.client.auth metricsProvider.ssl.enabledProtocols
                metricsProvider.ssl.ciphersuites fips-mode X509AuthenticationProvider.superUser
                SASLAuthenticationProvider.superPassword superUser allowSaslFailedClients letAnySaslUserDoX
                sasl.serverconfig kerberos.removeHostFromPrincipal kerberos.removeRealmFromPrincipal
                kerberos.minReLoginTimeMs kinit security.auth_to_local ssl.protocol ssl.enabledProtocols
                ssl.ciphersuites ssl.hostnameVerification ssl.clientHostnameVerification ssl.authProvider
                ssl.crl ssl.ocsp ssl.clientAuth ssl.quorum.protocol ssl.quorum.enabledProtocols
                ssl.quorum.ciphersuites ssl.quorum.hostnameVerification ssl.quorum.clientHostnameVerification
                ssl.quorum.crl ssl.quorum.ocsp ssl.quorum.clientAuth serverCnxnFactory extendedTypesEnabled
                emulate353TTLNodes""");
        declare(Set.of(Trait.IMPLEMENTED, Trait.FILE_ONLY), """
                observerMasterPort dataDir dataLogDir clientPort clientPortAddress secureClientPort
                secureClientPortAddress tickTime clientPortListenBacklog
                initLimit syncLimit connectToLearnerMasterLimit electionAlg peerType standaloneEnabled
                reconfigEnabled quorumListenOnAllIPs sslQuorum portUnification quorum.auth.enableSasl
                quorum.auth.serverRequireSasl quorum.auth.learnerRequireSasl multiAddress.enabled
                jvm.pause.monitor jvm.pause.sleep.time.ms jvm.pause.warn-threshold.ms
                jvm.pause.info-threshold.ms localSessionsEnabled localSessionsUpgradingEnabled
                metricsProvider.className metricsProvider.httpHost metricsProvider.httpPort
                metricsProvider.exportJvmInfo quorum.auth.learner.saslLoginContext
                quorum.auth.server.saslLoginContext quorum.auth.kerberos.servicePrincipal""");
        declare(Set.of(Trait.IMPLEMENTED, Trait.FILE_ONLY, Trait.FILE_NAME), "dynamicConfigFile oraclePath");
        declare(Set.of(Trait.IMPLEMENTED, Trait.FILE_ONLY, Trait.RELOADABLE, Trait.WATCHED), """
                maxClientCnxns autopurge.snapRetainCount autopurge.purgeInterval""");
        declare(Set.of(Trait.IMPLEMENTED, Trait.NO_PREFIX), """
                jute.maxbuffer jute.maxbuffer.extrasize readonlymode.enabled znode.container.checkIntervalMs
                znode.container.maxPerMinute znode.container.maxNeverUsedIntervalMs""");
        declare(
                Set.of(Trait.IMPLEMENTED, Trait.NO_PREFIX, Trait.RELOADABLE, Trait.WATCHED),
                "fsync.warningthresholdms");
        declare(Set.of(Trait.IMPLEMENTED, Trait.RELOADABLE, Trait.WATCHED), """
                maxCnxns globalOutstandingLimit nio.sessionlessCnxnTimeout slowRequestMillis
                certificateWarningDays backupWarningHours largeRequestMaxBytes request_throttle_max_requests
                throttled_op_wait_time connection_throttle_tokens connection_throttle_fill_time
                connection_throttle_fill_count connection_throttle_freeze_time connection_throttle_drop_increase
                connection_throttle_drop_decrease connection_throttle_decrease_ratio
                connection_throttle_weight_enabled connection_throttle_global_session_weight
                connection_throttle_renew_session_weight connection_throttle_local_session_weight
                4lw.commands.whitelist""");
        declare(Set.of(Trait.IMPLEMENTED, Trait.RELOADABLE), """
                enforceQuota memoryLimitBytes multiRead.maxOps multiRead.maxResponseBytes maxClientHoldMillis
                leaderTimeoutMillis console.changes admin.snapshot.enabled admin.restore.enabled logLevel""");
        declare(Set.of(Trait.IMPLEMENTED, Trait.FILE_ONLY, Trait.RELOADABLE), "minSessionTimeout maxSessionTimeout");
        declare(Set.of(Trait.IMPLEMENTED, Trait.VERBATIM), "skipACL forceSync");
        declare(Set.of(Trait.WITHOUT_EFFECT), """
                maxBatchSize flushDelay maxWriteQueuePollTime request_throttler.shutdownTimeout
                nio.numSelectorThreads nio.numWorkerThreads nio.directBufferBytes nio.shutdownTimeout
                netty.advancedFlowControl.enabled intBufferStartingSizeBytes maxResponseCacheSize
                maxGetChildrenResponseCacheSize watchManagerName watcherCleanThreshold
                watcherCleanIntervalInSeconds watcherCleanThreadsNum maxInProcessingDeadWatchers
                bitHashCacheSize commitProcessor.numWorkerThreads commitProcessor.shutdownTimeout
                commitProcessor.maxReadBatchSize commitProcessor.maxCommitBatchSize leader.ackLoggingFrequency
                leader.closeSocketAsync learner.closeSocketAsync learner.asyncSending
                forward_learner_requests_to_commit_processor_disabled follower.skipLearnerRequestToNextProcessor
                metricsProvider.numWorkerThreads metricsProvider.maxQueueSize
                metricsProvider.workerShutdownTimeoutMs metricsProvider.httpVersion
                metricsProvider.prometheusMetricsSummaryRotateIntervalSeconds kerberos.shutdownTimeoutMs
                admin.httpVersion admin.idleTimeout client.certReload ssl.handshakeDetectionTimeoutMillis
                ssl.quorum.handshakeDetectionTimeoutMillis ssl.sslProvider ssl.allowReverseDnsLookup
                ssl.quorum.allowReverseDnsLookup pathStats.slotCapacity pathStats.slotDuration
                pathStats.maxDepth pathStats.sampleRate clientTcpKeepAlive observerMaster.sizeLimit""");
        declare(Set.of(Trait.WITHOUT_EFFECT, Trait.FILE_ONLY), """
                syncEnabled multiAddress.reachabilityCheckEnabled multiAddress.reachabilityCheckTimeoutMs
                quorum.cnxn.threads.size sslQuorumReloadCertFiles""");
        declare(Set.of(Trait.WITHOUT_EFFECT, Trait.NO_PREFIX), "leader.nodelay follower.nodelay");
        declare(Set.of(Trait.NOT_YET_SUPPORTED), """
                netty.server.outstandingHandshake.limit netty.server.earlyDropSecureConnectionHandshakes
                IPAuthenticationProvider.usexforwardedfor kerberos.canonicalizeHostNames requireKerberosConfig
                testingonly.initialZxid test.allowDiscontinuousProposals audit.impl.class messageTracker.Enabled
                messageTracker.BufferSize ssl.context.supplier.class ssl.quorum.context.supplier.class
                jmx.log4j.disable jmx.log4j.mbean controllerPort""");
        String stores = """
                metricsProvider.ssl.keyStore metricsProvider.ssl.trustStore ssl.keyStore ssl.trustStore
                ssl.server.trustStore ssl.quorum.server.trustStore ssl.quorum.client.keyStore
                ssl.quorum.keyStore ssl.quorum.trustStore""";
        for (String detail : List.of("location", "password", "passwordPath", "type")) {
            declare(Set.of(Trait.IMPLEMENTED), stores.replace("Store", "Store." + detail));
        }
    }

    /// Key prefixes. The rest of such a key is arbitrary.
    static final Set<String> IMPLEMENTED_PREFIXES = Set.of(AuthSection.PROVIDER_PREFIX, "superUser.");

    private KnownKeys() {}

    /// Returns the key without the prefix `zookeeper.`, which some operators also write in the file.
    static String withoutPrefix(String key) {
        return key.startsWith(PREFIX) ? key.substring(PREFIX.length()) : key;
    }

    private static void declare(Set<Trait> traits, String keys) {
        for (String key : keys.trim().split("\\s+", -1)) {
            KEYS.put(key, traits);
        }
    }

    static boolean is(Trait trait, String key) {
        return KEYS.getOrDefault(key, Set.of()).contains(trait);
    }

    /// Without the key prefixes.
    static List<String> with(Trait trait) {
        return KEYS.keySet().stream().filter(key -> is(trait, key)).toList();
    }

    /// Whether ZooKeeper reads the key only from the file.
    static boolean isSetting(String key) {
        return is(Trait.FILE_ONLY, key) || ConfigLines.isMembership(key);
    }

    /// Whether comments and quotes are stripped from the key's value. With them, ZooKeeper would fail to start
    /// or use an unintended directory.
    static boolean stripsComments(String key) {
        return isSetting(key) && !is(Trait.FILE_NAME, key);
    }

    static boolean isNotYetSupported(String key) {
        return is(Trait.NOT_YET_SUPPORTED, key) || (!isSupported(key) && key.startsWith("metricsProvider."));
    }

    static boolean isSupported(String key) {
        return is(Trait.IMPLEMENTED, key)
                || is(Trait.WITHOUT_EFFECT, key)
                || IMPLEMENTED_PREFIXES.stream().anyMatch(key::startsWith)
                || ConfigLines.isMembership(key);
    }

    /// Returns the known key that is most similar to an unknown one, or null if none is close.
    static @Nullable String nearest(String unknown) {
        // There is no `server.keyStore` or `client.trustStore`, so suggest the key for both directions.
        String common =
                unknown.replace(".server.keyStore.", ".keyStore.").replace(".client.trustStore.", ".trustStore.");
        if (is(Trait.IMPLEMENTED, common)) {
            return common;
        }
        String nearest = null;
        int best = Math.max(1, unknown.length() / 5) + 1;
        for (String key : KEYS.keySet()) {
            if (Math.abs(key.length() - unknown.length()) >= best) {
                continue;
            }
            int editDistance = key.equalsIgnoreCase(unknown) ? 0 : NearestName.distance(key, unknown);
            if (editDistance < best) {
                best = editDistance;
                nearest = key;
            }
        }
        return nearest;
    }
}

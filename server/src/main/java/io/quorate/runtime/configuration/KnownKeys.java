package io.quorate.runtime.configuration;

import io.quorate.zab.quorum.ConfigLines;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// All keys of ZooKeeper 3.10, grouped by how this server treats them. `docs/keys.md` describes each.
final class KnownKeys {
    static final String PREFIX = "zookeeper.";

    /// Keys that this server implements.
    private static final Set<String> IMPLEMENTED = words("""
            observer.election.DelayMs observer.reconnectDelayMs observerMasterPort dataDir dataLogDir clientPort clientPortAddress secureClientPort secureClientPortAddress tickTime
            minSessionTimeout maxSessionTimeout maxClientCnxns clientPortListenBacklog initLimit syncLimit
            connectToLearnerMasterLimit electionAlg peerType dynamicConfigFile standaloneEnabled reconfigEnabled reconfigDirectory
            permanentServers stopKeepsQuorum quorumListenOnAllIPs autopurge.snapRetainCount autopurge.purgeInterval oraclePath sslQuorum
            portUnification quorum.auth.enableSasl quorum.auth.serverRequireSasl quorum.auth.learnerRequireSasl
            multiAddress.enabled snapCount snapSizeLimitInKb snapshot.compression.method digest.enabled closeSessionTxn.enabled
            serializeLastProcessedZxid.enabled fastleader.minNotificationInterval
            fastleader.maxNotificationInterval quorumCnxnTimeoutMs tcpKeepAlive
            leaderConnectDelayDuringRetryMs leader.maxTimeToWaitForEpoch forceSnapshotSync
            leader.maxConcurrentSnapSyncs leader.maxConcurrentDiffSyncs txnLogSizeLimitInKb preAllocSize commitLogCount snapshot.trust.empty datadir.autocreate
            db.autocreate healFromPeers fileCheckBytesPerSecond purgeWhenDiskIsLow directLogWrites maxCnxns globalOutstandingLimit nio.sessionlessCnxnTimeout
            jute.maxbuffer jute.maxbuffer.extrasize skipACL DigestAuthenticationProvider.superDigest DigestAuthenticationProvider.digestAlg
            DigestAuthenticationProvider.enabled sessionRequireClientSASLAuth enforce.auth.enabled enforce.auth.schemes
            enableEagerACLCheck ensembleAuthName audit.enable audit.reads slowRequestMillis traceEndpoint
            pathStats.enabled pathStats.initialDelay pathStats.delay pathStats.topPathMax certificateWarningDays backupWarningHours
            jvm.pause.monitor jvm.pause.sleep.time.ms jvm.pause.warn-threshold.ms jvm.pause.info-threshold.ms
            client.portUnification leaderServes linearizableReads watchHistoryBytes localSessionsEnabled
            localSessionsUpgradingEnabled readonlymode.enabled extensionOperations memoryLimitBytes cnxTimeout electionPortBindRetry
            maxClientHoldMillis leaderTimeoutMillis largeRequestThreshold largeRequestMaxBytes multiRead.maxOps multiRead.maxResponseBytes
            request_throttle_max_requests request_throttle_stall_time snapshotSizeFactor
            request_throttle_drop_stale request_stale_connection_check request_stale_latency_check
            throttled_op_wait_time connection_throttle_tokens connection_throttle_fill_time
            connection_throttle_fill_count connection_throttle_freeze_time connection_throttle_drop_increase
            connection_throttle_drop_decrease connection_throttle_decrease_ratio connection_throttle_weight_enabled
            connection_throttle_global_session_weight connection_throttle_renew_session_weight
            connection_throttle_local_session_weight
            admin.enableServer admin.serverAddress admin.serverPort admin.commandURL console.changes
            admin.portUnification admin.forceHttps admin.needClientAuth admin.tokenPath hardened metricsProvider.className
            admin.snapshot.enabled admin.restore.enabled admin.rateLimiterIntervalInMS
            metricsProvider.httpHost metricsProvider.httpPort metricsProvider.exportJvmInfo
            metricsProvider.httpsPort metricsProvider.ssl.keyStore.location metricsProvider.ssl.keyStore.password
            metricsProvider.ssl.keyStore.passwordPath metricsProvider.ssl.keyStore.type
            metricsProvider.ssl.trustStore.location metricsProvider.ssl.trustStore.password
            metricsProvider.ssl.trustStore.passwordPath metricsProvider.ssl.trustStore.type
            metricsProvider.ssl.need.client.auth metricsProvider.ssl.want.client.auth
            metricsProvider.ssl.enabledProtocols metricsProvider.ssl.ciphersuites
            fips-mode X509AuthenticationProvider.superUser SASLAuthenticationProvider.superPassword superUser
            allowSaslFailedClients letAnySaslUserDoX sasl.serverconfig kerberos.removeHostFromPrincipal
            kerberos.removeRealmFromPrincipal kerberos.minReLoginTimeMs kinit security.auth_to_local
            quorum.auth.learner.saslLoginContext quorum.auth.server.saslLoginContext
            quorum.auth.kerberos.servicePrincipal
            ssl.protocol ssl.enabledProtocols ssl.ciphersuites ssl.keyStore.location ssl.keyStore.password
            ssl.keyStore.passwordPath ssl.keyStore.type ssl.trustStore.location ssl.trustStore.password
            ssl.trustStore.passwordPath ssl.trustStore.type ssl.hostnameVerification ssl.clientHostnameVerification
            ssl.server.trustStore.location ssl.server.trustStore.password ssl.server.trustStore.passwordPath
            ssl.server.trustStore.type ssl.quorum.server.trustStore.location ssl.quorum.server.trustStore.password
            ssl.quorum.server.trustStore.passwordPath ssl.quorum.server.trustStore.type
            ssl.quorum.client.keyStore.location ssl.quorum.client.keyStore.password
            ssl.quorum.client.keyStore.passwordPath ssl.quorum.client.keyStore.type
            ssl.authProvider ssl.crl ssl.ocsp ssl.clientAuth ssl.quorum.protocol ssl.quorum.enabledProtocols ssl.quorum.ciphersuites
            ssl.quorum.keyStore.location ssl.quorum.keyStore.password ssl.quorum.keyStore.passwordPath
            ssl.quorum.keyStore.type ssl.quorum.trustStore.location ssl.quorum.trustStore.password
            ssl.quorum.trustStore.passwordPath ssl.quorum.trustStore.type ssl.quorum.hostnameVerification
            ssl.quorum.clientHostnameVerification ssl.quorum.crl ssl.quorum.ocsp ssl.quorum.clientAuth
            4lw.commands.whitelist serverCnxnFactory forceSync fsync.warningthresholdms extendedTypesEnabled
            emulate353TTLNodes enforceQuota znode.container.checkIntervalMs znode.container.maxPerMinute
            znode.container.maxNeverUsedIntervalMs""");

    /// Key prefixes. The rest of such a key is arbitrary.
    static final Set<String> IMPLEMENTED_PREFIXES = Set.of(AuthSection.PROVIDER_PREFIX, "superUser.");

    /// Keys that tune ZooKeeper internals which do not exist here, or that enable what this server always does.
    static final Set<String> WITHOUT_EFFECT = words("""
            syncEnabled multiAddress.reachabilityCheckEnabled
            multiAddress.reachabilityCheckTimeoutMs quorum.cnxn.threads.size maxBatchSize flushDelay
            maxWriteQueuePollTime request_throttler.shutdownTimeout nio.numSelectorThreads
            nio.numWorkerThreads nio.directBufferBytes nio.shutdownTimeout netty.advancedFlowControl.enabled
            intBufferStartingSizeBytes maxResponseCacheSize maxGetChildrenResponseCacheSize watchManagerName
            watcherCleanThreshold watcherCleanIntervalInSeconds watcherCleanThreadsNum
            maxInProcessingDeadWatchers bitHashCacheSize commitProcessor.numWorkerThreads
            commitProcessor.shutdownTimeout commitProcessor.maxReadBatchSize commitProcessor.maxCommitBatchSize
            leader.ackLoggingFrequency leader.closeSocketAsync learner.closeSocketAsync
            learner.asyncSending
            forward_learner_requests_to_commit_processor_disabled
            follower.skipLearnerRequestToNextProcessor metricsProvider.numWorkerThreads metricsProvider.maxQueueSize
            metricsProvider.workerShutdownTimeoutMs metricsProvider.httpVersion
            metricsProvider.prometheusMetricsSummaryRotateIntervalSeconds kerberos.shutdownTimeoutMs admin.httpVersion admin.idleTimeout
            client.certReload sslQuorumReloadCertFiles ssl.handshakeDetectionTimeoutMillis
            ssl.quorum.handshakeDetectionTimeoutMillis ssl.sslProvider ssl.allowReverseDnsLookup
            ssl.quorum.allowReverseDnsLookup
            pathStats.slotCapacity pathStats.slotDuration pathStats.maxDepth pathStats.sampleRate
            clientTcpKeepAlive observerMaster.sizeLimit
            leader.nodelay follower.nodelay""");

    /// Keys that are not implemented yet. Setting one causes a warning.
    static final Set<String> NOT_YET_SUPPORTED = words("""
            netty.server.outstandingHandshake.limit
            netty.server.earlyDropSecureConnectionHandshakes
            IPAuthenticationProvider.usexforwardedfor
            kerberos.canonicalizeHostNames requireKerberosConfig
            testingonly.initialZxid
            test.allowDiscontinuousProposals audit.impl.class messageTracker.Enabled messageTracker.BufferSize
            ssl.context.supplier.class ssl.quorum.context.supplier.class
            jmx.log4j.disable jmx.log4j.mbean controllerPort""");

    private static final Set<String> NOT_YET_SUPPORTED_PREFIXES = Set.of("metricsProvider.");

    /// Keys that ZooKeeper reads only from the file. It turns all other keys into system properties.
    private static final Set<String> FILE_ONLY = words("""
            dataDir dataLogDir clientPort clientPortAddress secureClientPort secureClientPortAddress observerMasterPort
            clientPortListenBacklog tickTime minSessionTimeout maxSessionTimeout maxClientCnxns initLimit syncLimit
            connectToLearnerMasterLimit electionAlg peerType dynamicConfigFile standaloneEnabled reconfigEnabled
            quorumListenOnAllIPs syncEnabled localSessionsEnabled localSessionsUpgradingEnabled oraclePath
            autopurge.snapRetainCount autopurge.purgeInterval sslQuorum portUnification sslQuorumReloadCertFiles
            quorum.auth.enableSasl quorum.auth.serverRequireSasl quorum.auth.learnerRequireSasl
            quorum.auth.learner.saslLoginContext quorum.auth.server.saslLoginContext
            quorum.auth.kerberos.servicePrincipal quorum.cnxn.threads.size multiAddress.enabled
            multiAddress.reachabilityCheckEnabled multiAddress.reachabilityCheckTimeoutMs
            jvm.pause.monitor jvm.pause.sleep.time.ms jvm.pause.warn-threshold.ms jvm.pause.info-threshold.ms
            metricsProvider.className metricsProvider.httpHost metricsProvider.httpPort metricsProvider.exportJvmInfo""");

    /// Keys whose values are file names. These may contain `#` or quotes, and servers write such values themselves.
    private static final Set<String> FILE_NAME_KEYS = words("dynamicConfigFile oraclePath");

    /// Keys that can disable ACLs or lose acknowledged writes. Their values take effect only if ZooKeeper would
    /// read them the same way.
    private static final Set<String> VERBATIM_KEYS = words("skipACL forceSync");

    /// System properties without the prefix `zookeeper.`.
    private static final Set<String> NO_PREFIX = words("""
            jute.maxbuffer jute.maxbuffer.extrasize readonlymode.enabled znode.container.checkIntervalMs
            znode.container.maxPerMinute znode.container.maxNeverUsedIntervalMs leader.nodelay follower.nodelay
            fsync.warningthresholdms""");

    private KnownKeys() {}

    /// Returns the key without the prefix `zookeeper.`, which some operators also write in the file.
    static String withoutPrefix(String key) {
        return key.startsWith(PREFIX) ? key.substring(PREFIX.length()) : key;
    }

    /// Returns the implemented keys, without the key prefixes.
    static Set<String> implemented() {
        return Set.copyOf(IMPLEMENTED);
    }

    static boolean hasNoPrefix(String key) {
        return NO_PREFIX.contains(key);
    }

    /// Whether ZooKeeper reads the key only from the file.
    static boolean isSetting(String key) {
        return FILE_ONLY.contains(key) || ConfigLines.isMembership(key);
    }

    /// Whether comments and quotes are stripped from the key's value. With them, ZooKeeper would fail to start
    /// or use an unintended directory.
    static boolean stripsComments(String key) {
        return isSetting(key) && !FILE_NAME_KEYS.contains(key);
    }

    /// Whether the key's value is used exactly as ZooKeeper reads it, including comments and quotes.
    static boolean isVerbatim(String key) {
        return VERBATIM_KEYS.contains(key);
    }

    static boolean isNotYetSupported(String key) {
        return NOT_YET_SUPPORTED.contains(key)
                || (!isSupported(key) && NOT_YET_SUPPORTED_PREFIXES.stream().anyMatch(key::startsWith));
    }

    static boolean isSupported(String key) {
        return IMPLEMENTED.contains(key)
                || WITHOUT_EFFECT.contains(key)
                || IMPLEMENTED_PREFIXES.stream().anyMatch(key::startsWith)
                || ConfigLines.isMembership(key);
    }

    static boolean isWithoutEffect(String key) {
        return WITHOUT_EFFECT.contains(key);
    }

    /// Returns the known key that is most similar to an unknown one, or null if none is close.
    static @Nullable String nearest(String unknown) {
        // There is no `server.keyStore` or `client.trustStore`, so suggest the key for both directions.
        String common =
                unknown.replace(".server.keyStore.", ".keyStore.").replace(".client.trustStore.", ".trustStore.");
        if (IMPLEMENTED.contains(common)) {
            return common;
        }
        String nearest = null;
        int best = Math.max(1, unknown.length() / 5) + 1;
        for (Set<String> keys : Arrays.asList(IMPLEMENTED, WITHOUT_EFFECT, NOT_YET_SUPPORTED)) {
            for (String key : keys) {
                int editDistance = key.equalsIgnoreCase(unknown) ? 0 : editDistance(key, unknown);
                if (editDistance < best) {
                    best = editDistance;
                    nearest = key;
                }
            }
        }
        return nearest;
    }

    /// The Levenshtein distance.
    private static int editDistance(String a, String b) {
        int[] row = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int replaced = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, Math.min(row[j], row[j - 1]) + 1);
            }
        }
        return row[b.length()];
    }

    private static Set<String> words(String text) {
        return new LinkedHashSet<>(Arrays.asList(text.trim().split("\\s+")));
    }
}

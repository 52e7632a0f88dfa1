package io.quorate.transport.tls;

import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.quorate.transport.threads.ShortThreads;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The current keys and certificates of {@link TlsSettings}. A new connection uses the last usable version of
/// the files; open connections keep the version that they started with.
public final class Certificates {
    /// How long a new connection waits for the files to be checked. Only a hanging disk takes that long.
    static final long CHECK_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final long RELOAD_TIMEOUT_SECONDS = 5;
    private static final Logger LOG = LoggerFactory.getLogger(Certificates.class);
    private static final String REJECTS_RENEGOTIATION = "jdk.tls.rejectClientInitiatedRenegotiation";

    static {
        // Up to TLS 1.2, a client may renegotiate at any time, which costs the server far more than the client.
        // As in ZooKeeper, the operator's setting wins. Java reads it at the first handshake.
        if (System.getProperty(REJECTS_RENEGOTIATION) == null) {
            System.setProperty(REJECTS_RENEGOTIATION, "true");
        }
    }

    private final TlsSettings settings;
    private final boolean dials;
    private final boolean mayBeStaged;
    private volatile TlsContexts current;

    /// Why the files are not in use, as of the last check; null if they are.
    private volatile @Nullable String refusal;

    /// Whether the next check adopts files that may be staged, and starts without cached TLS sessions.
    private final AtomicBoolean isReloadWanted = new AtomicBoolean();

    // Guarded by this.
    private @Nullable CompletableFuture<Void> nextCheck;
    private boolean checking;
    private long checkBeganNanos;

    // Owned by the checking thread. Unchanged files are not loaded again, whether or not they were usable.
    private Map<KeyFile, StoreContent> lastRead;
    private @Nullable TlsContexts lastLoaded;
    private @Nullable String lastRisk;

    private Certificates(TlsSettings settings, boolean dials, boolean mayBeStaged) throws UnusableKeysException {
        this.dials = dials;
        this.mayBeStaged = mayBeStaged;
        this.settings = settings;
        lastRead = read(settings);
        current = new TlsContexts(settings, lastRead);
        String validityProblem = current.validityProblem(Instant.now());
        if (validityProblem != null) {
            // Other ports still work, and a renewal needs no restart.
            LOG.warn("{} Clients and servers that verify it cannot connect.", validityProblem);
        }
    }

    /// @throws UnusableKeysException if the files cannot be read, or a trial handshake with them fails
    public static Certificates of(TlsSettings settings) throws UnusableKeysException {
        return new Certificates(settings, false, false);
    }

    /// For the connections between servers, on which this server is a TLS client too.
    ///
    /// @param mayBeStaged whether new files may be meant for a later restart, as by default in ZooKeeper. Files
    ///     that the peers may reject then wait for {@link #reload}
    public static Certificates ofPeers(TlsSettings settings, boolean mayBeStaged) throws UnusableKeysException {
        return new Certificates(settings, true, mayBeStaged);
    }

    /// Whether a handshake needs an OCSP responder or a server with CRLs.
    public boolean checksRevocation() {
        return settings.revocation().isChecked();
    }

    /// For a connection that was accepted without Netty. Does not check whether the files have changed.
    public SSLEngine engineFor(InetSocketAddress client) {
        SSLEngine engine = serverContext()
                .newEngine(UnpooledByteBufAllocator.DEFAULT, client.getAddress().getHostAddress(), client.getPort());
        enableClientHostnameCheck(engine);
        return engine;
    }

    /// Enables host name verification of the client, if it is configured.
    void enableClientHostnameCheck(SSLEngine engine) {
        if (settings.names().ofClients()) {
            SSLParameters parameters = engine.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            engine.setSSLParameters(parameters);
        }
    }

    /// When each store in use expires. Does not check whether the files have changed.
    public List<Expiry> expiries(Instant now) {
        return current.expiries(now);
    }

    /// Puts the files into use, even if peers may reject them. Blocks for some seconds at most.
    ///
    /// @return whether they differ from those that were in use
    /// @throws UnusableKeysException if the former files stay in use
    public boolean reload() throws UnusableKeysException, InterruptedException {
        Map<KeyFile, StoreContent> before = current.contents();
        isReloadWanted.set(true);
        try {
            refresh().get(RELOAD_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new UnusableKeysException(settings.files() + " cannot be loaded in time.", e);
        }
        // No check has begun if another one hangs.
        String problem = isReloadWanted.getAndSet(false) ? settings.files() + " cannot be loaded in time." : refusal;
        if (problem != null) {
            throw new UnusableKeysException(problem);
        }
        return !current.contents().equals(before);
    }

    /// Why a peer that expects `host` would reject the certificate in one of the key stores; null if it matches.
    public @Nullable String nameProblem(KeyFile keyStore, String host) throws UnusableKeysException {
        return current.nameProblem(keyStore, host);
    }

    SslContext serverContext() {
        return current.accepting();
    }

    SslContext clientContext() {
        return current.connecting();
    }

    /// Checks the files for changes, without blocking. Calls during a check share the next check, since the
    /// running one may have read the files before they changed.
    ///
    /// @return completes when the contexts reflect the files as of this call; immediately if a check hangs
    public synchronized CompletableFuture<Void> refresh() {
        if (!checking) {
            // Not a virtual thread: a hanging file would block a carrier, which handshakes need.
            if (!ShortThreads.tryStart("certificates", this::runPendingChecks)) {
                return CompletableFuture.completedFuture(null);
            }
            checking = true;
            checkBeganNanos = System.nanoTime();
        } else if (System.nanoTime() - checkBeganNanos > CHECK_TIMEOUT_NANOS) {
            return CompletableFuture.completedFuture(null);
        }
        if (nextCheck == null) {
            nextCheck = new CompletableFuture<>();
        }
        return nextCheck;
    }

    private synchronized @Nullable CompletableFuture<Void> beginCheck() {
        CompletableFuture<Void> pending = nextCheck;
        nextCheck = null;
        checking = pending != null;
        checkBeganNanos = System.nanoTime();
        return pending;
    }

    private void runPendingChecks() {
        for (CompletableFuture<Void> pending = beginCheck(); pending != null; pending = beginCheck()) {
            try {
                check();
            } catch (UnusableKeysException e) {
                warn(String.valueOf(e.getMessage()));
            } catch (RuntimeException e) {
                // Security providers throw these at some damaged files. Later renewals must still be seen.
                warn(settings.files() + " cannot be loaded: " + e + ".");
            }
            pending.complete(null);
        }
    }

    private void check() throws UnusableKeysException {
        boolean isReload = isReloadWanted.getAndSet(false);
        Map<KeyFile, StoreContent> contents = read(settings);
        if (contents.equals(current.contents())) {
            if (isReload && checksRevocation()) {
                // Java does not check the certificate of a resumed session, which may have been revoked since.
                current = new TlsContexts(settings, contents);
            }
            refusal = null;
            lastRead = current.contents();
            return;
        }
        if (isReload || !contents.equals(lastRead)) {
            lastRead = contents;
            lastLoaded = null;
            TlsContexts loaded = new TlsContexts(settings, contents);
            lastRisk = mayBeStaged && !isReload && !loaded.withdrawsAuthorityOf(current)
                    ? loaded.doubtAfter(current)
                    : null;
            lastLoaded = loaded;
        }
        if (lastLoaded != null) {
            adoptIfValid(lastLoaded);
        }
    }

    /// Runs at each check: a certificate is adopted once it becomes valid, or once the one in use has expired.
    private void adoptIfValid(TlsContexts renewed) {
        String problem = problemOf(renewed);
        if (problem == null && lastRisk != null) {
            problem = "The other servers may reject this server's changed TLS files: " + lastRisk
                    + ". To use them, change the files on all servers, and run `quorate reload` on each.";
        }
        if (problem != null && problemOf(current) == null) {
            warn(problem);
            return;
        }
        String changed = renewed.contents().values().stream()
                .filter(content -> !content.equals(current.contents().get(content.file())))
                .map(content -> content.file().toString())
                .collect(Collectors.joining(", "));
        current = renewed;
        refusal = null;
        LOG.info("Reloaded {}; new connections use it", changed);
    }

    private @Nullable String problemOf(TlsContexts contexts) {
        String problem = contexts.validityProblem(Instant.now());
        return problem == null && dials ? contexts.clientUsageProblem() : problem;
    }

    private void warn(String reason) {
        if (!reason.equals(refusal)) {
            refusal = reason;
            LOG.warn("{} The former certificates stay in use.", reason);
        }
    }

    private static Map<KeyFile, StoreContent> read(TlsSettings settings) throws UnusableKeysException {
        Map<KeyFile, StoreContent> contents = new LinkedHashMap<>();
        for (KeyFile file : settings.files()) {
            contents.put(file, StoreContent.read(file));
        }
        return contents;
    }
}

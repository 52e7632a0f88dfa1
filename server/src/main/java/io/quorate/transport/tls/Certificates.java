package io.quorate.transport.tls;

import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Security;
import java.security.cert.CertPathValidator;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.PKIXRevocationChecker;
import java.security.cert.PKIXRevocationChecker.Option;
import java.security.cert.X509CertSelector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The keys of {@link TlsSettings} as they are in their files now. New connections get what the files hold; those that
/// stand go on with what they began with.
public final class Certificates {
    private static final Logger LOG = LoggerFactory.getLogger(Certificates.class);
    private static final long BETWEEN_LOOKS_NANOS = TimeUnit.SECONDS.toNanos(1);

    /// So long a new connection waits for files to be read, which mostly takes much less.
    private static final Duration PATIENCE = Duration.ofMillis(50);

    private static final String REJECTS_RENEGOTIATION = "jdk.tls.rejectClientInitiatedRenegotiation";

    static {
        // Up to TLS 1.2 whoever dials may begin a new handshake at any time, which costs a server far more than it
        // costs
        // them. As in ZooKeeper, an operator's own word counts. Java reads it at the first handshake.
        if (System.getProperty(REJECTS_RENEGOTIATION) == null) {
            System.setProperty(REJECTS_RENEGOTIATION, "true");
        }
    }

    /// What was made of the files when they held this.
    private record Current(Map<KeyFile, byte[]> files, SslContext server, SslContext client) {}

    private final TlsSettings settings;
    private volatile Current current;
    private final AtomicBoolean looking = new AtomicBoolean();
    private volatile long lastLookNanos = System.nanoTime();

    /// Why files that have changed could not be used, when that was last said.
    private @Nullable String complaint;

    private Certificates(TlsSettings settings) throws UnusableKeysException {
        this.settings = settings;
        current = read();
    }

    /// @throws UnusableKeysException if the files cannot be used
    public static Certificates of(TlsSettings settings) throws UnusableKeysException {
        return new Certificates(settings);
    }

    /// For a connection that was accepted without Netty. Does not look whether the files have changed.
    public SSLEngine engineFor(InetSocketAddress client) {
        SSLEngine engine = current.server()
                .newEngine(UnpooledByteBufAllocator.DEFAULT, client.getAddress().getHostAddress(), client.getPort());
        checkNameOfClient(engine);
        return engine;
    }

    /// If the settings ask for that.
    void checkNameOfClient(SSLEngine engine) {
        if (settings.names().ofClients()) {
            SSLParameters parameters = engine.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            engine.setSSLParameters(parameters);
        }
    }

    SslContext forThoseWhoDial() {
        lookNowAndThen();
        return current.server();
    }

    SslContext forDialling() {
        lookNowAndThen();
        return current.client();
    }

    /// The first connection after a change gets what has changed: the old certificate may have expired. On a thread of
    /// its own, as files may be slow and the calling thread serves others, too. Contents are compared, not times:
    /// Kubernetes exchanges whole directories behind a link.
    private void lookNowAndThen() {
        if (System.nanoTime() - lastLookNanos > BETWEEN_LOOKS_NANOS && looking.compareAndSet(false, true)) {
            Thread look = Thread.ofVirtual().name("certificates").start(this::look);
            try {
                boolean unused = look.join(PATIENCE);
            } catch (InterruptedException ignored) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void look() {
        try {
            refresh();
        } finally {
            lastLookNanos = System.nanoTime();
            looking.set(false);
        }
    }

    private void refresh() {
        try {
            Map<KeyFile, byte[]> before = current.files();
            List<String> changed = new ArrayList<>();
            for (KeyFile file : settings.files()) {
                if (!Arrays.equals(before.get(file), file.read())) {
                    changed.add(file.toString());
                }
            }
            if (!changed.isEmpty()) {
                current = read();
                LOG.info("Reloaded {}; new connections use it", String.join(", ", changed));
            }
            complaint = null;
        } catch (IOException | UnusableKeysException e) {
            if (!e.toString().equals(complaint)) {
                complaint = e.toString();
                LOG.warn("Certificates have changed and cannot be used, so the former ones stay in use: {}", complaint);
            }
        }
    }

    private Current read() throws UnusableKeysException {
        Map<KeyFile, byte[]> files = new HashMap<>();
        return new Current(
                files,
                context(settings.accepting(), files, this::server),
                context(settings.connecting(), files, this::client));
    }

    private interface Maker {
        SslContext make(KeyFile file, byte[] keys, @Nullable TrustManagerFactory believed)
                throws IOException, GeneralSecurityException;
    }

    /// @param files is given what is read
    private SslContext context(TlsSettings.Stores stores, Map<KeyFile, byte[]> files, Maker maker)
            throws UnusableKeysException {
        try {
            KeyFile trusted = stores.trusted();
            TrustManagerFactory believed = trusted == null ? null : believed(trusted, read(trusted, files));
            return maker.make(stores.keys(), read(stores.keys(), files), believed);
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new UnusableKeysException(stores, e);
        }
    }

    private static byte[] read(KeyFile file, Map<KeyFile, byte[]> files) throws IOException {
        byte[] known = files.get(file);
        byte[] content = known == null ? file.read() : known;
        files.put(file, content);
        return content;
    }

    private SslContext server(KeyFile file, byte[] keys, @Nullable TrustManagerFactory believed)
            throws IOException, GeneralSecurityException {
        return common(KeyMaterial.server(file, keys), believed)
                .clientAuth(
                        switch (settings.proof()) {
                            case NONE -> ClientAuth.NONE;
                            case WANT -> ClientAuth.OPTIONAL;
                            case NEED -> ClientAuth.REQUIRE;
                        })
                .build();
    }

    private SslContext client(KeyFile file, byte[] keys, @Nullable TrustManagerFactory believed)
            throws IOException, GeneralSecurityException {
        return common(KeyMaterial.client(file, keys), believed)
                .endpointIdentificationAlgorithm(settings.names().ofServers() ? "HTTPS" : null)
                .build();
    }

    private SslContextBuilder common(SslContextBuilder builder, @Nullable TrustManagerFactory believed) {
        if (!settings.protocols().isEmpty()) {
            builder.protocols(settings.protocols());
        }
        if (!settings.ciphers().isEmpty()) {
            builder.ciphers(settings.ciphers());
        }
        return believed == null ? builder : builder.trustManager(believed);
    }

    private TrustManagerFactory believed(KeyFile file, byte[] trusted) throws IOException, GeneralSecurityException {
        KeyStore store = file.keyStore(trusted);
        if (store.size() == 0) {
            throw new GeneralSecurityException("there is no certificate in " + file);
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        if (settings.revocation().isChecked()) {
            factory.init(withRevocation(store));
        } else {
            factory.init(store);
        }
        return factory;
    }

    /// Asks in the order that the operator prefers. Authorities that run no service name a list, and the other way
    /// round:
    /// where the first says nothing the other is asked, and a certificate that neither knows of is not believed.
    private CertPathTrustManagerParameters withRevocation(KeyStore store) throws GeneralSecurityException {
        PKIXRevocationChecker checker =
                (PKIXRevocationChecker) CertPathValidator.getInstance("PKIX").getRevocationChecker();
        Set<Option> options = EnumSet.noneOf(Option.class);
        if (!settings.revocation().services()) {
            options.add(Option.PREFER_CRLS);
        }
        if ("true".equalsIgnoreCase(Security.getProperty("com.sun.security.onlyCheckRevocationOfEECert"))) {
            options.add(Option.ONLY_END_ENTITY);
        }
        checker.setOptions(options);
        PKIXBuilderParameters parameters = new PKIXBuilderParameters(store, new X509CertSelector());
        parameters.addCertPathChecker(checker);
        return new CertPathTrustManagerParameters(parameters);
    }
}

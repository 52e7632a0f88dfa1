package io.quorate.console;

import io.quorate.client.Tls;
import io.quorate.probe.Probe;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.survey.Surveyor;
import io.quorate.transport.tls.KeyFile;
import io.quorate.transport.tls.KeyMaterial;
import io.quorate.transport.tls.TlsSettings;
import io.quorate.transport.tls.UnusableKeysException;
import java.security.GeneralSecurityException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// Queries the client ports of other servers. For TLS, it uses the key and trust stores of this server's client port.
final class PeerProbe {
    /// A server that is short of CPU time may need seconds.
    private static final int TIMEOUT_MILLIS = 5_000;

    /// The stores are read again after this time, as certificates are renewed.
    private static final long FRESH_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final ServerConfig.@Nullable ClientTls tls;
    private final Surveyor plain = new Surveyor(Probe.PLAIN).within(TIMEOUT_MILLIS);
    private Surveyor secure = plain;
    private Probe secureProbe = Probe.PLAIN;
    private long dueNanos = System.nanoTime();

    PeerProbe(ServerConfig.@Nullable ClientTls tls) {
        this.tls = tls;
    }

    Surveyor surveyor(boolean usesTls) {
        return usesTls ? secure() : plain;
    }

    /// For a word that no survey sends.
    synchronized Probe probe(boolean usesTls) {
        Surveyor _ = surveyor(usesTls);
        return usesTls ? secureProbe : Probe.PLAIN;
    }

    /// Without usable stores, returns the plaintext one, which can still detect that the other server is running.
    private synchronized Surveyor secure() {
        if (tls != null && System.nanoTime() - dueNanos >= 0) {
            dueNanos = System.nanoTime() + FRESH_NANOS;
            try {
                secureProbe = Probe.with(read(tls.settings()));
                secure = new Surveyor(secureProbe).within(TIMEOUT_MILLIS);
            } catch (UnusableKeysException | GeneralSecurityException ignored) {
                // The server logs this when it reloads them. The former ones stay in use.
            }
        }
        return secure;
    }

    private static Tls read(TlsSettings settings) throws UnusableKeysException, GeneralSecurityException {
        KeyFile trusted = settings.connecting().trusted();
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                KeyMaterial.keyManagers(settings.connecting().keys()),
                trusted == null ? null : KeyMaterial.trustManagers(trusted),
                null);
        return new Tls(context, settings.names().ofServers());
    }
}

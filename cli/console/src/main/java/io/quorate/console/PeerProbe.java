package io.quorate.console;

import io.quorate.client.Tls;
import io.quorate.probe.Probe;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.transport.tls.KeyFile;
import io.quorate.transport.tls.KeyMaterial;
import io.quorate.transport.tls.TlsSettings;
import io.quorate.transport.tls.UnusableKeysException;
import java.security.GeneralSecurityException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// Queries the TLS client ports of other servers, using the key and trust stores of this server's TLS client port.
final class PeerProbe {
    /// The stores are read again after this time, as certificates are renewed.
    private static final long FRESH_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final ServerConfig.@Nullable ClientTls tls;
    private Probe probe = Probe.PLAIN;
    private long dueNanos = System.nanoTime();

    PeerProbe(ServerConfig.@Nullable ClientTls tls) {
        this.tls = tls;
    }

    /// Without usable stores, returns a plaintext probe, which can still detect that the other server is running.
    synchronized Probe current() {
        if (tls != null && System.nanoTime() - dueNanos >= 0) {
            dueNanos = System.nanoTime() + FRESH_NANOS;
            try {
                probe = Probe.with(read(tls.settings()));
            } catch (UnusableKeysException | GeneralSecurityException ignored) {
                // The server logs this when it reloads them. The former ones stay in use.
            }
        }
        return probe;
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

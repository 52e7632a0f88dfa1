package io.quorate.transport.tls;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What an operator decides about TLS on one kind of port.
///
/// @param accepting for connections that others open
/// @param connecting for connections that this server opens
/// @param protocols such as `TLSv1.3`; empty for those that this Java thinks safe
/// @param ciphers empty likewise
/// @param names whose names are looked at
/// @param revocation how certificates are found out that have been withdrawn
public record TlsSettings(
        Stores accepting,
        Stores connecting,
        Proof proof,
        List<String> protocols,
        List<String> ciphers,
        Names names,
        Revocation revocation) {
    public TlsSettings {
        protocols = List.copyOf(protocols);
        ciphers = List.copyOf(ciphers);
    }

    /// With the same stores for both directions, as in release 0.1.0.
    public TlsSettings(
            KeyFile keys,
            @Nullable KeyFile trusted,
            Proof proof,
            List<String> protocols,
            List<String> ciphers,
            Names names,
            Revocation revocation) {
        this(new Stores(keys, trusted), new Stores(keys, trusted), proof, protocols, ciphers, names, revocation);
    }

    /// The file of `keyStore.location`, which this server shows when it accepts a connection.
    public KeyFile keys() {
        return accepting.keys();
    }

    /// The file of `trustStore.location`; null for the authorities that this Java knows.
    public @Nullable KeyFile trusted() {
        return connecting.trusted();
    }

    public TlsSettings with(Proof other) {
        return new TlsSettings(accepting, connecting, other, protocols, ciphers, names, revocation);
    }

    /// Each file once.
    Set<KeyFile> files() {
        Set<KeyFile> files = new LinkedHashSet<>();
        for (Stores stores : List.of(accepting, connecting)) {
            files.add(stores.keys());
            if (stores.trusted() != null) {
                files.add(stores.trusted());
            }
        }
        return files;
    }

    /// @param keys this server's certificate and key
    /// @param trusted the authorities that it trusts; null for those that this Java knows
    public record Stores(KeyFile keys, @Nullable KeyFile trusted) {}

    /// Whether those who connect must have a certificate, too.
    public enum Proof {
        NONE,
        WANT,
        NEED
    }

    /// Whether a certificate must be for the address that it comes from.
    ///
    /// @param ofServers when this server has dialled
    /// @param ofClients when it was dialled
    public record Names(boolean ofServers, boolean ofClients) {}

    /// Where neither is set, nobody is asked.
    ///
    /// @param lists whether the lists are asked that certificates name
    /// @param services whether the services are asked that they name (OCSP), and before the lists
    public record Revocation(boolean lists, boolean services) {
        boolean isChecked() {
            return lists || services;
        }
    }
}

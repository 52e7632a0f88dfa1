package io.quorate.runtime.peers;

import io.quorate.runtime.configuration.ServerConfig.PeerSasl;
import io.quorate.runtime.configuration.ServerConfig.PeerTls;
import io.quorate.sasl.KnownHosts;
import io.quorate.sasl.Login;
import io.quorate.sasl.LoginFailure;
import io.quorate.sasl.LoginListener;
import io.quorate.sasl.SecretFile;
import io.quorate.transport.PeerSecurity;
import io.quorate.transport.sasl.PeerAuthentication;
import io.quorate.transport.sasl.PeerPrincipals;
import io.quorate.transport.tls.Certificates;
import io.quorate.transport.tls.Encryption;
import io.quorate.transport.tls.UnusableKeysException;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Builds the TLS and SASL setup for connections between servers.
public final class PeerSecurityFactory {
    private PeerSecurityFactory() {}

    /// @param knownHosts the hosts of the ensemble, whose Kerberos principals are accepted
    /// @throws UnusableKeysException if a key store or trust store is unusable; the message names the file
    /// @throws LoginFailure if a JAAS login fails; the message names the section
    public static PeerSecurity of(
            @Nullable PeerTls tls, @Nullable PeerSasl sasl, Supplier<Set<String>> knownHosts, LoginListener listener)
            throws UnusableKeysException, LoginFailure {
        return new PeerSecurity(encryption(tls), saslSetup(sasl, knownHosts, listener));
    }

    public static Encryption encryption(@Nullable PeerTls tls) throws UnusableKeysException {
        if (tls == null) {
            return Encryption.NONE;
        }
        Encryption encryption = Encryption.required(Certificates.ofPeers(tls.settings(), !tls.expectsReload()));
        return tls.unified() ? encryption.orPlain(!tls.encrypted()) : encryption;
    }

    public static PeerAuthentication saslSetup(
            @Nullable PeerSasl sasl, Supplier<Set<String>> knownHosts, LoginListener listener) throws LoginFailure {
        if (sasl == null) {
            return PeerAuthentication.NONE;
        }
        String learner = sasl.learner();
        var principals = new PeerPrincipals(sasl.principal(), sasl.canonicalizesHosts());
        Path secret = sasl.secretFile();
        Login shared = secret == null ? null : new SecretFile(secret).login();
        return new PeerAuthentication(
                learner == null ? null : shared != null ? shared : Login.of(learner, sasl.renewal(), listener),
                shared != null ? shared : Login.of(sasl.server(), sasl.renewal(), listener),
                sasl.required(),
                principals,
                new KnownHosts(host -> principals.isAmong(host, knownHosts.get())));
    }
}

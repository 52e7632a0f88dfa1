package io.quorate.auth;

import io.quorate.model.Identity;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/// The `x509` scheme: identifies clients by their TLS certificates. An ACL entry names the subject in RFC 2253
/// format: `CN=app,O=example`.
///
/// @param superUser the subject of the super user; empty for none
public record CertificateScheme(String superUser) implements Scheme {
    public static final String NAME = "x509";

    @Override
    public String word() {
        return NAME;
    }

    /// Returns the identities that a client gets when it connects with a certificate for `subject`.
    List<Identity> identitiesOf(String subject) {
        Identity own = new Identity(NAME, subject);
        return !subject.isEmpty() && subject.equals(superUser) ? List.of(own, Identity.SUPER) : List.of(own);
    }

    /// An auth packet adds no identity: the certificate was verified in the TLS handshake.
    @Override
    public Authentication authenticate(byte[] credentials, String peerAddress) {
        return new Authentication.Accepted(List.of());
    }

    @Override
    public boolean isValid(String id) {
        try {
            return !new X500Principal(id).getName().isEmpty();
        } catch (IllegalArgumentException ignored) {
            return false;
        }
    }
}

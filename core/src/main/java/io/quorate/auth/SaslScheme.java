package io.quorate.auth;

import io.quorate.model.Identity;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// The `sasl` scheme: clients that have authenticated with a password or Kerberos. The runtime performs the
/// exchange; this class maps its result to identities. An ACL entry names the user: `app`, or `app/host@REALM`
/// if host and realm are kept.
///
/// @param superUsers the users that pass every ACL check
/// @param wildcardId an ACL entry with this id matches every SASL client; empty for none
/// @param allowsFailedClients whether a client whose authentication fails may continue unauthenticated
public record SaslScheme(Set<String> superUsers, String wildcardId, boolean allowsFailedClients) implements Scheme {
    public static final String NAME = "sasl";

    private static final String SUPER_USER = "super";
    private static final Pattern USER_PATTERN = Pattern.compile("[^@]*|[^/@]+(/[^/@]+)?@[^/@]+");

    public SaslScheme {
        superUsers = Set.copyOf(superUsers);
    }

    @Override
    public String word() {
        return NAME;
    }

    /// Returns the identities of a client that has authenticated as `user`.
    List<Identity> identitiesOf(String user) {
        Identity own = new Identity(NAME, user);
        return superUsers.contains(user) ? List.of(own, Identity.SUPER) : List.of(own);
    }

    @Override
    public Authentication authenticate(byte[] credentials, String peerAddress) {
        return new Authentication.Refused("SASL authentication uses SASL requests, not auth packets.");
    }

    @Override
    public boolean matches(String id, String aclId) {
        return id.equals(aclId) || id.equals(SUPER_USER) || (!wildcardId.isEmpty() && aclId.equals(wildcardId));
    }

    @Override
    public boolean isValid(String id) {
        return USER_PATTERN.matcher(id).matches();
    }
}

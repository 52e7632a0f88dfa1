package io.quorate.auth;

import io.quorate.model.Acl;
import io.quorate.model.Identity;
import io.quorate.model.users.User;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The settings for authentication and ACLs, and the checks that use them. All access to the schemes goes through this
/// class. ACL entries only grant permissions: there are no deny entries, and znodes do not inherit ACLs from their
/// parents.
///
/// @param skipAcl whether ACL checks are disabled
/// @param schemes the authentication schemes; must be the same on all servers of an ensemble
/// @param required a client needs an identity in one of these schemes before its requests are served; empty if
///     authentication is optional
/// @param eager whether a server checks a write's ACL against its own tree before forwarding it to the leader
/// @param closedRoot whether, in a newly created tree, only the super user may change the top level
public record AuthSettings(boolean skipAcl, Schemes schemes, Set<String> required, boolean eager, boolean closedRoot) {
    public static final AuthSettings DEFAULT = new AuthSettings(false, Schemes.USUAL, Set.of(), false, false);

    private static final String WORLD = "world";

    /// @throws IllegalArgumentException if a required scheme is unknown
    public AuthSettings {
        required = Set.copyOf(required);
        for (String schemeName : required) {
            if (schemes.named(schemeName) == null) {
                throw new IllegalArgumentException(
                        "The required authentication scheme \"" + schemeName + "\" is not known.");
            }
        }
    }

    /// Whether `acl` grants `permission` to a client with `identities`. If several bits are set, one suffices. An empty
    /// ACL grants everything. Undefined permission bits grant nothing.
    public boolean allows(@Nullable List<Acl> acl, int permission, List<Identity> identities) {
        if (skipAcl || acl == null || acl.isEmpty()) {
            return true;
        }
        int requestedBits = permission & Acl.ALL;
        for (int i = 0; i < acl.size(); i++) {
            Acl entry = acl.get(i);
            if ((entry.permissions() & requestedBits) != 0 && matchesAny(entry.identity(), identities)) {
                return true;
            }
        }
        return isSuper(identities);
    }

    private static boolean isSuper(List<Identity> identities) {
        for (int i = 0; i < identities.size(); i++) {
            if (identities.get(i).scheme().equals(Identity.SUPER.scheme())) {
                return true;
            }
        }
        return false;
    }

    private boolean matchesAny(Identity entry, List<Identity> identities) {
        if (entry.equals(Identity.ANYONE)) {
            return true;
        }
        Scheme scheme = schemes.named(entry.scheme());
        if (scheme == null) {
            return false;
        }
        for (int i = 0; i < identities.size(); i++) {
            Identity identity = identities.get(i);
            if (identity.scheme().equals(entry.scheme()) && scheme.matches(identity.id(), entry.id())) {
                return true;
            }
        }
        return false;
    }

    /// Whether a client with `identities` has authenticated with a required scheme, or none is required.
    public boolean admits(List<Identity> identities) {
        return required.isEmpty() || identities.stream().anyMatch(this::isRequired);
    }

    /// A user's password is as good as a SASL user's, however it was sent.
    private boolean isRequired(Identity identity) {
        return required.contains(identity.scheme())
                || identity.equals(User.FILES)
                || (identity.scheme().equals(User.SCHEME) && required.contains(SaslScheme.NAME));
    }

    /// Returns the ACL to store for a requested ACL: removes duplicates, replaces `auth` with the client's
    /// authenticated identities, and keeps the order. Permission bits are stored as sent, even undefined ones.
    ///
    /// @return null if the ACL is null, is empty, or has an entry that can never match (INVALID_ACL)
    public @Nullable List<Acl> resolve(@Nullable List<@Nullable Acl> requested, List<Identity> identities) {
        if (requested == null || requested.isEmpty()) {
            return null;
        }
        if (requested.size() == 1 && Acl.OPEN.getFirst().equals(requested.getFirst())) {
            return Acl.OPEN;
        }
        List<Acl> resolved = new ArrayList<>(requested.size());
        for (@Nullable Acl entry : new LinkedHashSet<>(requested)) {
            if (entry == null || !resolveEntry(entry, identities, resolved)) {
                return null;
            }
        }
        return List.copyOf(resolved);
    }

    private boolean resolveEntry(Acl entry, List<Identity> identities, List<Acl> resolved) {
        Identity identity = entry.identity();
        return switch (identity.scheme()) {
            case WORLD -> identity.equals(Identity.ANYONE) && resolved.add(entry);
            case Identity.AUTH -> {
                int before = resolved.size();
                for (Identity own : identities) {
                    Scheme scheme = schemes.named(own.scheme());
                    if (scheme != null && scheme.isAuthenticated()) {
                        resolved.add(new Acl(entry.permissions(), own));
                    }
                    if (own.scheme().equals(DigestScheme.NAME) && own.id().endsWith(":" + User.SASL_HASH)) {
                        // What ZooKeeper stores. No login matches the other entry once users are off.
                        resolved.add(
                                new Acl(entry.permissions(), new Identity(SaslScheme.NAME, User.nameIn(own.id()))));
                    }
                }
                yield resolved.size() > before;
            }
            default -> {
                Scheme scheme = schemes.named(identity.scheme());
                // Users log in with SASL on servers that lack the scheme.
                boolean isValid = scheme != null
                        ? scheme.isValid(identity.id())
                        : identity.scheme().equals(SaslScheme.NAME)
                                && identity.id().matches(User.NAME)
                                && identities.stream()
                                        .anyMatch(own -> own.scheme().equals(User.SCHEME));
                yield isValid && resolved.add(entry);
            }
        };
    }

    /// Authenticates the credentials of an auth packet.
    ///
    /// @param peerAddress the client's IP address as text
    public Authentication authenticate(@Nullable String schemeName, byte @Nullable [] credentials, String peerAddress) {
        Scheme scheme = schemes.named(schemeName);
        if (scheme == null) {
            return new Authentication.Refused("The authentication scheme \"" + schemeName + "\" is not known.");
        }
        if (credentials == null && scheme instanceof DigestScheme) {
            return new Authentication.Refused("The digest scheme needs credentials, but the client sent none.");
        }
        return scheme.authenticate(credentials == null ? new byte[0] : credentials, peerAddress);
    }

    /// Returns the identities of a client whose verified TLS certificate has this subject.
    public List<Identity> identitiesOf(@Nullable String subject) {
        return subject != null && schemes.named(CertificateScheme.NAME) instanceof CertificateScheme scheme
                ? scheme.identitiesOf(subject)
                : List.of();
    }

    /// Whether clients may authenticate with SASL.
    public boolean takesSasl() {
        return schemes.named(SaslScheme.NAME) != null;
    }

    /// Whether a client whose SASL authentication fails may continue unauthenticated.
    public boolean forgivesSasl() {
        return schemes.named(SaslScheme.NAME) instanceof SaslScheme scheme
                && scheme.allowsFailedClients()
                && !required.contains(SaslScheme.NAME);
    }

    /// Returns the identities of a client that has authenticated as `user` with SASL.
    public List<Identity> identitiesOfUser(String user) {
        return schemes.named(SaslScheme.NAME) instanceof SaslScheme scheme ? scheme.identitiesOf(user) : List.of();
    }

    /// Returns the display name of an identity, such as a digest's user without the hash; empty if the scheme
    /// is unknown.
    public String userName(Identity identity) {
        Scheme scheme = schemes.named(identity.scheme());
        return scheme == null ? "" : scheme.userName(identity.id());
    }
}

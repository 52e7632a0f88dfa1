package io.quorate.model.users;

import io.quorate.model.Identity;
import java.util.List;
import java.util.stream.Stream;

/// Somebody whom grants can name.
///
/// @param isAdmin whether it is a super user
public record User(String name, boolean isAdmin, List<Password> passwords, List<Link> links) {
    /// A connection that has proven a credential has an identity of this scheme, with the id `NAME:CREDENTIAL`.
    public static final String SCHEME = "quorate";

    /// Of a connection that has proven that it can write a server's files. No user has that name.
    public static final Identity FILES = new Identity(SCHEME, "(files)");

    /// In the scheme `digest`, the hash of a user who has logged in with SASL: twenty zero bytes.
    public static final String SASL_HASH = "AAAAAAAAAAAAAAAAAAAAAAAAAAA=";

    /// The pattern of a name. It needs no quotes in a shell, a JAAS file or XML.
    public static final String NAME = "[A-Za-z0-9][\\w.-]{0,63}";

    /// @param id random, so that a new credential never revives the identities of a former one
    /// @param isRevoked whether it is only kept so that its logins get no identity
    /// @param hash PBKDF2 of the password's id in the scheme `digest`, as an open connection has no more
    /// @param saslHash DIGEST-MD5's hash of the user, the realm and the password; empty if SASL may not use it
    public record Password(
            String id, long sinceMillis, boolean isRevoked, int iterations, String salt, String hash, String saslHash) {
        public Password withSaslHash(String other) {
            return new Password(id, sinceMillis, isRevoked, iterations, salt, hash, other);
        }

        public Password revoked() {
            return new Password(id, sinceMillis, true, iterations, salt, hash, saslHash);
        }

        @Override
        public String toString() {
            return "Password[" + id + "]";
        }
    }

    /// A certificate or a SASL login that counts as the user.
    public record Link(String id, Identity login) {}

    public User {
        passwords = List.copyOf(passwords);
        links = List.copyOf(links);
    }

    public Identity identityOf(String credential) {
        return new Identity(SCHEME, name + ":" + credential);
    }

    /// The ids of the credentials that are not revoked.
    public List<String> credentials() {
        return Stream.concat(
                        passwords.stream().filter(one -> !one.isRevoked).map(Password::id),
                        links.stream().map(Link::id))
                .toList();
    }

    public User with(Password added) {
        return new User(
                name,
                isAdmin,
                Stream.concat(passwords.stream(), Stream.of(added)).toList(),
                links);
    }

    /// In place of the one with the same id.
    public User replacing(Password other) {
        return new User(
                name,
                isAdmin,
                passwords.stream()
                        .map(one -> one.id.equals(other.id) ? other : one)
                        .toList(),
                links);
    }

    public User with(Link added) {
        return new User(
                name,
                isAdmin,
                passwords,
                Stream.concat(links.stream(), Stream.of(added)).toList());
    }

    /// The user's name in an id of this scheme, or of the scheme `digest`.
    public static String nameIn(String id) {
        int colon = id.indexOf(':');
        return colon < 0 ? id : id.substring(0, colon);
    }
}

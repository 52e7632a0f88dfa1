package io.quorate.auth;

/// An authentication scheme: identifies clients and matches them against ACL entries. Add a custom scheme with
/// `authProvider.<anything>=<class>`. The class must be public and have a public no-argument constructor.
///
/// The server creates one instance at startup and calls it on the single thread that serves all clients, so its
/// methods must not block or do I/O. They must also be deterministic: the same arguments must give the same
/// result at any time and on every server, because each server checks its own clients' reads and the leader
/// checks all writes. An exception counts as a rejection.
public interface Scheme {
    /// The name of the scheme in auth packets and ACL entries, such as `ldap`. Must not change.
    String word();

    /// Authenticates the credentials of an auth packet.
    ///
    /// @param credentials the bytes that the client sent; may be empty
    /// @param peerAddress the client's IP address as text
    Authentication authenticate(byte[] credentials, String peerAddress);

    /// Whether the client's `id` matches an ACL entry with `aclId`. Both belong to this scheme.
    default boolean matches(String id, String aclId) {
        return id.equals(aclId);
    }

    /// Whether `id` is allowed in an ACL entry. If not, the request fails with INVALID_ACL.
    default boolean isValid(String id) {
        return !id.isEmpty();
    }

    /// Whether identities of this scheme count as authenticated. Such identities replace the `auth` entry in
    /// the ACL of a request.
    default boolean isAuthenticated() {
        return true;
    }

    /// Returns the display name for an id of this scheme.
    default String userName(String id) {
        return id;
    }
}

package io.quorate.model;

/// An identity in an authentication scheme (`Id` on the wire): of a client, or the subject of an ACL entry.
public record Identity(String scheme, String id) {
    /// The pseudo scheme that stands for the caller's own identities. Valid only in the ACL of a request.
    public static final String AUTH = "auth";

    /// The super user, which passes every ACL check. No ACL entry can name this identity.
    public static final Identity SUPER = new Identity("super", "");

    /// `world:anyone`, which matches every client.
    public static final Identity ANYONE = new Identity("world", "anyone");
}

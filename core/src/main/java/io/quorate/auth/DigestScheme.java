package io.quorate.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.model.Acl;
import io.quorate.model.Identity;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/// The `digest` scheme: users with passwords. An id is `user:hash`, where the hash is the Base64 digest of
/// `user:password`. The hash is neither salted nor slow, so ACLs with such entries should not be public.
///
/// @param algorithm the hash algorithm, `SHA1` by default; must be the same on all servers of an ensemble
/// @param superDigest the id (`name:base64`) of the super user; empty for none
public record DigestScheme(String algorithm, String superDigest) implements Scheme {
    public static final String NAME = "digest";

    /// The sizes of the hashes of MD5, SHA-1, and SHA-2 or SHA-3 with 224 to 512 bits.
    private static final List<Integer> HASH_BYTES = List.of(16, 20, 28, 32, 48, 64);

    /// @throws IllegalArgumentException if this JVM does not support the algorithm
    public DigestScheme {
        MessageDigest ignored = newDigest(algorithm);
    }

    private static MessageDigest newDigest(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalArgumentException(
                    "The digest algorithm \"" + algorithm + "\" of the digest scheme is not known to this Java;"
                            + " expected one like SHA1 or SHA-256.",
                    e);
        }
    }

    @Override
    public String word() {
        return NAME;
    }

    /// @param credentials `user:password` in UTF-8; the password may contain colons. As in ZooKeeper, text
    ///     without a colon is both the user name and the secret.
    @Override
    public Authentication authenticate(byte[] credentials, String peerAddress) {
        String text = new String(credentials, UTF_8);
        byte[] hash = newDigest(algorithm).digest(text.getBytes(UTF_8));
        String id = userName(text) + ":" + Base64.getEncoder().encodeToString(hash);
        Identity user = new Identity(NAME, id);
        return new Authentication.Accepted(id.equals(superDigest) ? List.of(Identity.SUPER, user) : List.of(user));
    }

    /// As in ZooKeeper, an id must contain exactly one colon, not counting trailing ones.
    @Override
    public boolean isValid(String id) {
        int end = id.length();
        while (end > 0 && id.charAt(end - 1) == ':') {
            end--;
        }
        int colon = id.lastIndexOf(':', end - 1);
        return end > 0 && colon >= 0 && id.lastIndexOf(':', colon - 1) < 0;
    }

    @Override
    public String userName(String id) {
        int colon = id.indexOf(':');
        return colon < 0 ? id : id.substring(0, colon);
    }

    /// Whether `id` has the form `user:hash`. Servers store any text in place of the hash, also a password.
    public static boolean hasHash(String id) {
        int colon = id.indexOf(':');
        String hash = id.substring(colon + 1);
        try {
            byte[] bytes = Base64.getDecoder().decode(hash);
            return colon >= 0
                    && HASH_BYTES.contains(bytes.length)
                    && Base64.getEncoder().encodeToString(bytes).equals(hash)
                    // A generated password of 64 hexadecimal digits is valid Base64, too.
                    && !hash.matches("\\p{XDigit}+");
        } catch (IllegalArgumentException ignored) {
            return false;
        }
    }

    /// Masks the password hashes in `acl`, for a client with READ but not ADMIN permission. Applies even if the
    /// digest scheme is disabled.
    public static List<Acl> withoutHashes(List<Acl> acl) {
        List<Acl> masked = new ArrayList<>(acl.size());
        for (Acl entry : acl) {
            Identity identity = entry.identity();
            int colon = identity.scheme().equals(NAME) ? identity.id().indexOf(':') : -1;
            masked.add(
                    colon < 0
                            ? entry
                            : new Acl(
                                    entry.permissions(),
                                    new Identity(NAME, identity.id().substring(0, colon) + ":x")));
        }
        return List.copyOf(masked);
    }
}

package io.quorate.subtree;

import io.quorate.auth.Authentication;
import io.quorate.auth.DigestScheme;
import io.quorate.model.Acl;
import io.quorate.model.Identity;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An entry of an ACL as text: `scheme:id:cdrwa`. The scheme ends at the first colon and the permissions begin after
/// the last one, so an id may contain anything.
public record AclEntry(Identity identity, String letters) {
    /// Null if there are fewer than two colons. The parts are not checked.
    public static @Nullable AclEntry split(String text) {
        int first = text.indexOf(':');
        int last = text.lastIndexOf(':');
        return first == last
                ? null
                : new AclEntry(
                        new Identity(text.substring(0, first), text.substring(first + 1, last)),
                        text.substring(last + 1));
    }

    /// Null unless the text has a scheme and only valid letters.
    public static @Nullable Acl parse(String text) {
        AclEntry entry = split(text);
        return entry == null
                        || entry.identity.scheme().isEmpty()
                        || !entry.unknownLetters().isEmpty()
                ? null
                : entry.acl();
    }

    public static String format(Acl acl) {
        return acl.identity().scheme() + ":" + acl.identity().id() + ":" + acl.letters();
    }

    /// Servers replace password hashes by `x` for clients that may not change the ACL. A copy of such an ACL would
    /// lock everybody out.
    public static boolean hidesDigests(List<Acl> acl) {
        return acl.stream()
                .map(Acl::identity)
                .anyMatch(id -> id.scheme().equals("digest") && id.id().endsWith(":x"));
    }

    /// Servers accept any text in place of a digest's hash. No login then matches the entry, and the ACL shows a
    /// password in clear.
    ///
    /// @return what is wrong with the entry; null if it has a hash, or is left for the server to reject
    public static @Nullable String hashProblem(Acl entry) {
        String[] id = entry.identity().id().split(":", 2);
        if (!entry.identity().scheme().equals("digest")
                || id.length < 2
                || DigestScheme.hasHash(entry.identity().id())) {
            return null;
        }
        if (id[1].equals("x")) {
            return "the digest of " + id[0] + " has the x with which servers hide a hash; read the ACL as a user who"
                    + " can change it";
        }
        var login = (Authentication.Accepted)
                new DigestScheme("SHA1", "").authenticate(entry.identity().id().getBytes(StandardCharsets.UTF_8), "");
        return "the digest of " + id[0] + " has a password in place of its hash; with SHA-1, the default, write "
                + format(new Acl(entry.permissions(), login.identities().getFirst()));
    }

    public String unknownLetters() {
        return letters.replaceAll("[cdrwa]", "");
    }

    /// Ignores unknown letters.
    public Acl acl() {
        return new Acl(letters.chars().map(c -> Acl.permission((char) c)).reduce(0, (a, b) -> a | b), identity);
    }
}

package io.quorate.simulation.fuzz;

import io.quorate.auth.AuthSettings;
import io.quorate.auth.DigestScheme;
import io.quorate.client.ConnectString;
import io.quorate.client.ServerAddress;
import io.quorate.model.Acl;
import io.quorate.model.Identity;
import io.quorate.model.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Fuzz targets for paths, ACL entries and connect strings.
final class TextTargets {
    private static final Identity PEER = new Identity("ip", "192.168.7.1");
    private static final Identity PEER6 = new Identity("ip", "fe80:0:0:0:1:2:3:4");
    private static final Identity USER = new Identity("digest", "me:hash");

    private TextTargets() {}

    /// An input is a path.
    static void path(byte[] input) throws Exception {
        String path = new String(input, StandardCharsets.UTF_8);
        Boolean valid = GuardedDecoder.decodeOrNull(input, () -> ZnodePath.isValid(path));
        if (valid == null) {
            throw new AssertionError("the path check returned no result");
        }
        if (valid) {
            String parent = ZnodePath.parent(path);
            if (!ZnodePath.isValid(parent)) {
                throw new AssertionError(path + " is valid, but its parent " + parent + " is not");
            }
            if (!path.equals(ZnodePath.ROOT)) {
                DeepEquality.check(path, ZnodePath.child(parent, ZnodePath.name(path)));
            }
        }
    }

    /// An input has one entry per line: a permissions byte, the scheme, a colon and the id.
    static void acl(byte[] input) throws Exception {
        List<Acl> asked = new ArrayList<>();
        for (String line : new String(input, StandardCharsets.UTF_8).split("\n", -1)) {
            int colon = line.indexOf(':');
            if (colon > 0) {
                asked.add(new Acl(line.charAt(0), new Identity(line.substring(1, colon), line.substring(colon + 1))));
            }
        }
        List<Identity> who = List.of(PEER, PEER6, USER);
        List<Acl> resolved = GuardedDecoder.decodeOrNull(
                input, () -> List.copyOf(orEmpty(AuthSettings.DEFAULT.resolve(asked, who))));
        if (resolved == null) {
            throw new AssertionError("an invalid ACL must be rejected without an exception");
        }
        GuardedDecoder.decodeOrNull(input, () -> AuthSettings.DEFAULT.allows(asked, Acl.ALL, who));
        GuardedDecoder.decodeOrNull(input, () -> DigestScheme.withoutHashes(asked));
        GuardedDecoder.decodeOrNull(
                input,
                () -> asked.stream()
                        .map(entry -> AuthSettings.DEFAULT.userName(entry.identity()))
                        .toList());
        if (!resolved.isEmpty()) {
            // Resolving a stored ACL again must not change it.
            List<Acl> again = orEmpty(AuthSettings.DEFAULT.resolve(resolved, who));
            DeepEquality.check(List.copyOf(new LinkedHashSet<>(resolved)), again);
        }
    }

    private static List<Acl> orEmpty(@Nullable List<Acl> acl) {
        return acl == null ? List.of() : acl;
    }

    /// An input is a client's connect string.
    static void connectString(byte[] input) throws Exception {
        String text = new String(input, StandardCharsets.UTF_8);
        ConnectString read = GuardedDecoder.decodeWithin(
                GuardedDecoder.CONSTANT_BYTES + GuardedDecoder.BYTES_PER_BYTE * input.length,
                IllegalArgumentException.class,
                () -> ConnectString.parse(text));
        if (read != null) {
            for (ServerAddress server : read.servers()) {
                DeepEquality.check(server, ServerAddress.parse(server.toString()));
            }
        }
    }
}

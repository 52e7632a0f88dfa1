package io.quorate.runtime.http;

import io.quorate.auth.AuthSettings;
import io.quorate.auth.Authentication;
import io.quorate.model.Acl;
import io.quorate.model.Identity;
import io.quorate.transport.web.WebRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Authenticates an HTTP request by its header `Authorization: SCHEME CREDENTIALS`, and checks that the caller
/// has all permissions on a znode.
///
/// As in ZooKeeper, the schemes are `digest user:password`, `ip`, and `x509` for the TLS client certificate.
record HttpAuthorizer(AuthSettings settings) {
    private static final List<Integer> ALL_PERMISSIONS =
            List.of(Acl.READ, Acl.WRITE, Acl.CREATE, Acl.DELETE, Acl.ADMIN);

    /// @param acl the ACL of the znode that guards the command
    /// @return the caller's identities
    /// @throws CommandRejectedException with ZooKeeper's status and message
    List<Identity> check(WebRequest request, List<Acl> acl) throws CommandRejectedException {
        String header = request.header("authorization");
        if (header == null) {
            throw new CommandRejectedException(401, "Auth info is missing for the command");
        }
        List<Identity> identities = identities(header.strip().split("\\s+", -1), request);
        if (identities.isEmpty()) {
            throw new CommandRejectedException(401, "Not authenticated");
        }
        // Check each permission separately: a combined mask would match if any one of them is granted.
        if (!ALL_PERMISSIONS.stream().allMatch(permission -> settings.allows(acl, permission, identities))) {
            throw new CommandRejectedException(403, "Not authorized");
        }
        return identities;
    }

    private List<Identity> identities(String[] words, WebRequest request) {
        String credentials = words.length == 2 ? words[1] : "";
        return switch (words[0]) {
            case "x509" -> settings.identitiesOf(request.subject());
            case "digest", "ip" -> {
                boolean wellFormed = words.length == (words[0].equals("ip") ? 1 : 2);
                Authentication authentication = settings.authenticate(
                        words[0],
                        credentials.getBytes(StandardCharsets.UTF_8),
                        request.from().getHostAddress());
                yield wellFormed && authentication instanceof Authentication.Accepted(var accepted)
                        ? accepted
                        : List.of();
            }
            default -> List.of();
        };
    }
}

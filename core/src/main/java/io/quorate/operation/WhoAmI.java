package io.quorate.operation;

import io.quorate.model.Identity;
import io.quorate.protocol.client.Response;
import java.util.ArrayList;
import java.util.List;

/// whoAmI: returns the scheme and display name of each identity of the connection.
final class WhoAmI {
    private WhoAmI() {}

    static OperationResult read(Caller caller, ReadContext context) {
        List<Identity> shown = new ArrayList<>(caller.identities().size());
        for (Identity identity : caller.identities()) {
            shown.add(new Identity(identity.scheme(), context.settings().userName(identity)));
        }
        return OperationResult.of(new Response.Identities(List.copyOf(shown)));
    }
}

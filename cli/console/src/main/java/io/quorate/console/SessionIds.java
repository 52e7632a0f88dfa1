package io.quorate.console;

import io.quorate.admin.Fields;
import io.quorate.replica.fairness.ClientNames;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Takes the session ids out of a reply of {@link ZnodeRoutes}: with its id, a client can take over a session.
final class SessionIds {
    private static final Set<String> FIELDS = Set.of("ephemeral_owner", "session", "sessions");
    private static final String NONE = "0x0";

    private SessionIds() {}

    /// Changes `value` in place.
    static void hideIn(@Nullable Object value) {
        if (value instanceof Fields fields) {
            fields.values().values().forEach(SessionIds::hideIn);
            FIELDS.forEach(name -> fields.values().computeIfPresent(name, (ignored, ids) -> hidden(ids)));
        } else if (value instanceof List<?> items) {
            items.forEach(SessionIds::hideIn);
        }
    }

    private static Object hidden(Object ids) {
        if (ids instanceof List<?> several) {
            return Collections.nCopies(several.size(), ClientNames.HIDDEN);
        }
        return ids.equals(NONE) ? ids : ClientNames.HIDDEN;
    }
}

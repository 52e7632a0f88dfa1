package io.quorate.simulation.fuzz;

import io.quorate.protocol.client.Request;
import io.quorate.simulation.reference.Content;
import org.jspecify.annotations.Nullable;

/// Checks that two messages have the same content.
final class DeepEquality {
    private DeepEquality() {}

    /// @throws AssertionError if they differ
    static void check(@Nullable Object once, @Nullable Object again) {
        if (!Content.equal(once, again, DeepEquality::relevant)) {
            throw new AssertionError("read " + once + ", wrote it, and then read " + again);
        }
    }

    /// A malformed request keeps only its opcode.
    private static Object relevant(Record message) {
        return message instanceof Request.Malformed malformed ? new Request.Malformed(malformed.op(), "") : message;
    }
}

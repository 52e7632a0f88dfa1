package io.quorate.simulation.fuzz;

import io.quorate.client.ConnectString;
import io.quorate.client.ServerAddress;
import java.nio.charset.StandardCharsets;

/// The fuzz target for a client's connect string.
final class ConnectStringTarget {
    private ConnectStringTarget() {}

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

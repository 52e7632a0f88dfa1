package io.quorate.protocol.client;

import java.util.BitSet;
import java.util.List;

/// Watch events that follow each other on one connection. Each takes one bit, because there can be millions: a
/// session ends with thousands of ephemeral znodes, and a thousand clients watch them.
///
/// @param selected the indexes in `events`
public record EventRun(WatchEvents events, BitSet selected) implements ClientOutput {
    public List<ServerMessage.Notification> notifications() {
        return selected.stream().mapToObj(events::get).toList();
    }
}

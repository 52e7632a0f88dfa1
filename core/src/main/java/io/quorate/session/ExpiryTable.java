package io.quorate.session;

import io.quorate.model.SessionId;
import io.quorate.protocol.peer.PeerMessage.Expiries;
import io.quorate.protocol.peer.PeerMessage.Expiry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A voter's copy of the times at which its leader will expire the sessions, for the next leader. It is kept only in
/// memory. A session without an entry gets a full timeout, so a part of a table is as safe as the whole.
public final class ExpiryTable {
    /// Keeps a packet within the smallest usable `jute.maxbuffer`.
    private static final int MAX_PACKET_ENTRIES = 50;

    private Map<SessionId, Expiry> sessions = new LinkedHashMap<>();
    private long epoch;
    private long sequence;
    private long clockMillis;

    /// Whether the packet is from a later state than this table.
    public boolean isOlderThan(Expiries packet) {
        return epoch != packet.epoch() ? epoch < packet.epoch() : sequence < packet.sequence();
    }

    /// Moves all content to a new table.
    public ExpiryTable take() {
        ExpiryTable taken = new ExpiryTable();
        taken.apply(new Expiries(epoch, sequence, clockMillis, Map.of()));
        taken.sessions = sessions;
        sessions = new LinkedHashMap<>();
        clear();
        return taken;
    }

    public boolean hasEpoch() {
        return epoch > 0;
    }

    /// Adds the entries of a packet. The first packet of an epoch replaces the table.
    public void apply(Expiries packet) {
        if (packet.epoch() != epoch) {
            sessions.clear();
        }
        epoch = packet.epoch();
        sequence = packet.sequence();
        clockMillis = packet.clockMillis();
        sessions.putAll(packet.sessions());
    }

    /// Applies a leader's changes, and returns the packets that do the same to the copies.
    public List<Expiries> update(long leaderEpoch, long leaderClockMillis, Map<SessionId, Expiry> changes) {
        List<Expiries> packets = new ArrayList<>();
        for (Map<SessionId, Expiry> part : split(changes)) {
            packets.add(new Expiries(leaderEpoch, sequence + 1, leaderClockMillis, part));
            apply(packets.getLast());
        }
        return packets;
    }

    /// The whole table, in at least one packet.
    public List<Expiries> packets() {
        return split(sessions).stream()
                .map(part -> new Expiries(epoch, sequence, clockMillis, part))
                .toList();
    }

    private static List<Map<SessionId, Expiry>> split(Map<SessionId, Expiry> entries) {
        List<Map<SessionId, Expiry>> parts = new ArrayList<>();
        parts.add(new LinkedHashMap<>());
        entries.forEach((session, expiry) -> {
            if (parts.getLast().size() == MAX_PACKET_ENTRIES) {
                parts.add(new LinkedHashMap<>());
            }
            parts.getLast().put(session, expiry);
        });
        return parts;
    }

    /// The session's expiry on another clock, if the time since the leader last had a quorum does not count.
    public @Nullable Expiry continuedAt(SessionId session, long nowMillis) {
        Expiry expiry = sessions.get(session);
        return expiry == null ? null : new Expiry(nowMillis + expiry.atMillis() - clockMillis, expiry.wasRestarted());
    }

    public boolean isEmpty() {
        return sessions.isEmpty();
    }

    public void remove(SessionId session) {
        sessions.remove(session);
    }

    public void clear() {
        apply(new Expiries(0, 0, 0, Map.of()));
    }
}

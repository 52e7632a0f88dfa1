package io.quorate.protocol.peer;

import io.quorate.protocol.JuteReader;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.peer.PeerCapabilities.Feature;
import java.util.Set;

/// What 0.1.0 to 0.3.0 send and read instead of {@link TaggedFields}, for each message. A trailer is optional, starts
/// with a long marker and has no length. Add nothing here: this file exists only for ensembles with those releases.
enum LegacyTrailers {
    /// `[TXN_LIMIT, int bytes] [FLAG: suspects its leader] [REPORT, PeerReport]`
    NOTIFICATION,
    /// `[TXN_LIMIT, int bytes] [FLAG: supports failover] [REPORT, PeerReport]`
    LEARNER_INFO,
    /// `[EXTENSIONS or 0 [FLAG, int leaderTimeoutMillis, boolean logsSessionMoves]]`
    LEADER_INFO,
    /// ACKEPOCH and SNAP: `[FLAG, SnapshotPart]`
    SNAPSHOT;

    private static final long EXTENSIONS = 0x51756f7261746531L;
    private static final long TXN_LIMIT = 0x51756f7261746532L;
    private static final long FLAG = 0x51756f7261746533L;
    private static final long REPORT = 0x51756f7261746534L;

    void write(TaggedFields fields, JuteWriter out) {
        switch (this) {
            case NOTIFICATION -> writeServer(fields, fields.suspectsLeader(), out);
            case LEARNER_INFO -> writeServer(fields, fields.capabilities().has(Feature.FAILOVER), out);
            case LEADER_INFO -> writeLeader(fields.capabilities(), out);
            case SNAPSHOT -> {
                if (!fields.snapshotPart().isEmpty()) {
                    out.writeLong(FLAG);
                    fields.snapshotPart().write(out);
                }
            }
        }
    }

    TaggedFields read(JuteReader in) {
        return switch (this) {
            case NOTIFICATION, LEARNER_INFO -> readServer(in);
            case LEADER_INFO -> TaggedFields.of(readLeader(in));
            case SNAPSHOT -> in.skipMarker(FLAG) ? TaggedFields.of(SnapshotPart.read(in)) : TaggedFields.NONE;
        };
    }

    private static void writeServer(TaggedFields fields, boolean flag, JuteWriter out) {
        if (fields.capabilities().maxTxnBytes() > 0) {
            out.writeLong(TXN_LIMIT);
            out.writeInt(fields.capabilities().maxTxnBytes());
        }
        if (flag) {
            out.writeLong(FLAG);
        }
        if (!fields.report().equals(PeerReport.NONE)) {
            out.writeLong(REPORT);
            fields.report().write(out);
        }
    }

    private TaggedFields readServer(JuteReader in) {
        boolean hasLimit = in.remaining() >= Long.BYTES + Integer.BYTES && in.skipMarker(TXN_LIMIT);
        int maxTxnBytes = hasLimit ? in.readInt() : 0;
        boolean flag = in.skipMarker(FLAG);
        Set<Feature> features = flag && this == LEARNER_INFO ? Set.of(Feature.FAILOVER) : Set.of();
        return TaggedFields.of(
                new PeerCapabilities(features, maxTxnBytes, 0, 0),
                flag && this == NOTIFICATION,
                in.skipMarker(REPORT) ? PeerReport.read(in) : PeerReport.NONE);
    }

    private static void writeLeader(PeerCapabilities leader, JuteWriter out) {
        if (!leader.equals(PeerCapabilities.NONE)) {
            out.writeLong(leader.has(Feature.EXTENSIONS) ? EXTENSIONS : 0);
        }
        if (leader.has(Feature.FAILOVER)) {
            out.writeLong(FLAG);
            out.writeInt(leader.leaderTimeoutMillis());
            out.writeBoolean(leader.has(Feature.LOGGED_SESSION_MOVES));
        }
    }

    private static PeerCapabilities readLeader(JuteReader in) {
        boolean extensions = in.remaining() >= Long.BYTES && in.readLong() == EXTENSIONS;
        PeerCapabilities leader = in.skipMarker(FLAG)
                ? new PeerCapabilities(Set.of(Feature.FAILOVER), 0, in.readInt(), 0)
                        .with(Feature.LOGGED_SESSION_MOVES, in.readBoolean())
                : PeerCapabilities.NONE;
        return leader.with(Feature.EXTENSIONS, extensions);
    }
}

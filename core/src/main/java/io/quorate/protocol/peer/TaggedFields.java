package io.quorate.protocol.peer;

import io.quorate.protocol.JuteReader;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.peer.PeerCapabilities.Feature;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// All that Quorate adds to a message of ZooKeeper, as one block at its end. ZooKeeper ignores these bytes.
///
/// ```
/// { int tag, int length, value }..., int length of all fields, long MARKER
/// ```
///
/// A reader skips unknown tags, and the unknown end of a value. Fields with default values are left out, and so is an
/// empty block. The block is found from the end of the message, because release 0.6.0 sends other bytes before it.
record TaggedFields(
        PeerCapabilities capabilities,
        boolean suspectsLeader,
        PeerReport report,
        SnapshotPart snapshotPart,
        String proposedConfig) {
    static final TaggedFields NONE = of(PeerCapabilities.NONE);

    /// `QuorateT` in ASCII.
    private static final long MARKER = 0x51756f7261746554L;

    /// Servers up to 0.3.0 send no block, and begin their own fields with this.
    private static final long OLD_MARKER = 0x51756f7261746532L;

    /// Release 0.6.0 sets one of these in each notification and FOLLOWERINFO. Release 0.5.0 sets one only in the
    /// latter, and release 0.4.0 none.
    private static final long RECENT_BITS = 32 | 128;

    private static final int FOOTER_BYTES = Integer.BYTES + Long.BYTES;

    // The tags, and their values. A tag is never used for another field.
    private static final int FEATURES = 1; // long, with a bit for each
    private static final int MAX_TXN_BYTES = 2; // int
    private static final int LEADER_TIMEOUT_MILLIS = 3; // int
    private static final int GRACE_MILLIS = 4; // int
    private static final int SUSPECTS_LEADER = 5; // empty
    private static final int REPORT = 6; // PeerReport
    private static final int PROGRESS = 7; // boolean outdated, Progress
    private static final int SNAPSHOT_PART = 8; // SnapshotPart
    private static final int HISTORY = 9; // HistorySummary, only with PROGRESS
    private static final int PROPOSED_CONFIG = 10; // string
    private static final int FORK = 11; // Fork, only from release 0.6.0
    private static final int LINEAGE = 12; // Lineage
    private static final int LAST_TAG = LINEAGE;

    static TaggedFields of(PeerCapabilities capabilities) {
        return of(capabilities, false, PeerReport.NONE);
    }

    static TaggedFields of(PeerCapabilities capabilities, boolean suspectsLeader, PeerReport report) {
        return new TaggedFields(capabilities, suspectsLeader, report, SnapshotPart.NONE, "");
    }

    static TaggedFields of(SnapshotPart part) {
        return of(part, PeerCapabilities.NONE);
    }

    static TaggedFields of(SnapshotPart part, PeerCapabilities capabilities) {
        return new TaggedFields(capabilities, false, PeerReport.NONE, part, "");
    }

    static TaggedFields of(ElectionNotification notification) {
        return new TaggedFields(
                notification.capabilities(),
                notification.suspectsLeader(),
                notification.report(),
                SnapshotPart.NONE,
                notification.proposedConfig());
    }

    /// Ends a message with the block.
    void write(JuteWriter out) {
        byte[] fields = encode();
        if (fields.length > 0) {
            out.writeBytes(fields);
            out.writeInt(fields.length);
            out.writeLong(MARKER);
        }
    }

    private byte[] encode() {
        JuteWriter out = new JuteWriter();
        long bits = capabilities.features().stream()
                .mapToLong(feature -> feature.bit)
                .sum();
        if (bits != 0) {
            writeField(FEATURES, value -> value.writeLong(bits), out);
        }
        writeUnlessZero(MAX_TXN_BYTES, capabilities.maxTxnBytes(), out);
        writeUnlessZero(LEADER_TIMEOUT_MILLIS, capabilities.leaderTimeoutMillis(), out);
        writeUnlessZero(GRACE_MILLIS, capabilities.graceMillis(), out);
        if (suspectsLeader) {
            writeField(SUSPECTS_LEADER, value -> {}, out);
        }
        if (!report.equals(PeerReport.NONE)) {
            writeField(REPORT, report::write, out);
        }
        Progress progress = report.progress();
        if (progress != null) {
            Consumer<JuteWriter> outdated = value -> value.writeBoolean(report.outdated());
            writeField(PROGRESS, outdated.andThen(progress::write), out);
        }
        if (!snapshotPart.isEmpty()) {
            writeField(SNAPSHOT_PART, snapshotPart::write, out);
        }
        HistorySummary history = report.history();
        if (history != null) {
            writeField(HISTORY, value -> history.write(report.historyId(), value), out);
        }
        if (!proposedConfig.isEmpty()) {
            writeField(PROPOSED_CONFIG, value -> value.writeString(proposedConfig), out);
        }
        Lineage lineage = report.lineage();
        if (lineage != null) {
            writeField(LINEAGE, lineage::write, out);
        }
        return out.toByteArray();
    }

    private static void writeUnlessZero(int tag, int number, JuteWriter out) {
        if (number != 0) {
            writeField(tag, value -> value.writeInt(number), out);
        }
    }

    private static void writeField(int tag, Consumer<JuteWriter> value, JuteWriter out) {
        out.writeInt(tag);
        int begin = out.beginBuffer();
        value.accept(out);
        out.endBuffer(begin);
    }

    /// Reads the rest of a message.
    ///
    /// @throws MalformedException if a length or a known value is invalid, or if the sender is older than 0.6.0
    static TaggedFields read(@Nullable JuteReader in) {
        if (in == null) {
            return NONE;
        }
        byte[] rest = in.readRest();
        int end = rest.length - FOOTER_BYTES;
        if (end < 0 || JuteReader.longAt(rest, end + Integer.BYTES) != MARKER) {
            if (rest.length >= Long.BYTES && JuteReader.longAt(rest, 0) == OLD_MARKER) {
                throw tooOld();
            }
            return NONE;
        }
        int length = JuteReader.intAt(rest, end);
        if (length < 0 || length > end) {
            throw new MalformedException("tagged fields of " + length + " bytes; expected 0 to " + end);
        }
        Map<Integer, JuteReader> values = new TreeMap<>();
        JuteReader fields = new JuteReader(rest, end - length, length);
        while (fields.remaining() > 0) {
            int tag = fields.readInt();
            JuteReader value = fields.readSlice();
            if (value != null && tag > 0 && tag <= LAST_TAG) {
                values.put(tag, value);
            }
        }
        return decode(values);
    }

    private static TaggedFields decode(Map<Integer, JuteReader> values) {
        long bits = valueOr(0L, values.get(FEATURES), JuteReader::readLong);
        if (values.containsKey(MAX_TXN_BYTES) && (bits & RECENT_BITS) == 0) {
            throw tooOld();
        }
        Set<Feature> features = EnumSet.allOf(Feature.class);
        features.removeIf(feature -> (bits & feature.bit) == 0);
        return new TaggedFields(
                new PeerCapabilities(
                        features,
                        valueOr(0, values.get(MAX_TXN_BYTES), JuteReader::readInt),
                        valueOr(0, values.get(LEADER_TIMEOUT_MILLIS), JuteReader::readInt),
                        valueOr(0, values.get(GRACE_MILLIS), JuteReader::readInt)),
                values.containsKey(SUSPECTS_LEADER),
                decodeReport(values),
                valueOr(SnapshotPart.NONE, values.get(SNAPSHOT_PART), SnapshotPart::read),
                valueOr("", values.get(PROPOSED_CONFIG), in -> in.readNonNullString("proposed configuration")));
    }

    private static PeerReport decodeReport(Map<Integer, JuteReader> values) {
        PeerReport report = valueOr(PeerReport.NONE, values.get(REPORT), PeerReport::read);
        Fork fork = valueOr(Fork.NONE, values.get(FORK), Fork::read);
        JuteReader progress = values.get(PROGRESS);
        boolean isOutdated = progress != null && progress.readBoolean();
        JuteReader summary = values.get(HISTORY);
        long id = valueOr(report.historyId(), summary, JuteReader::readLong);
        HistorySummary history =
                summary == null ? null : HistorySummary.read(summary, isOutdated, report.recoveredEpoch(), fork.open());
        // Release 0.6.0 also reports a recovery whose history it does not have.
        long recoveredEpoch =
                history != null && history.epoch() < report.recoveredEpoch() ? 0 : report.recoveredEpoch();
        Lineage lineage = values.containsKey(FORK) ? fork.lineage(id, recoveredEpoch) : null;
        JuteReader own = values.get(LINEAGE);
        return report.with(
                isOutdated,
                progress == null ? null : Progress.read(progress),
                history,
                own == null ? lineage : Lineage.read(own));
    }

    /// Such a server cannot count as ZooKeeper: its vote would count while it reports that it has lost data.
    private static MalformedException tooOld() {
        return new MalformedException("the server runs a Quorate before 0.6.0. Upgrade all servers to 0.6.0 first, or"
                + " stop all servers for the upgrade");
    }

    private static <T> T valueOr(T absent, @Nullable JuteReader value, Function<JuteReader, T> decoder) {
        return value == null ? absent : decoder.apply(value);
    }
}

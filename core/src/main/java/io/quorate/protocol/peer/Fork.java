package io.quorate.protocol.peer;

import io.quorate.model.Zxid;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.peer.Lineage.Ancestry;
import io.quorate.protocol.peer.Lineage.Origin;
import java.util.List;

/// What release 0.6.0 saves and sends when a server has run alone. It keeps the history's id in that case.
///
/// @param hasBase false on a server that has only followed the fork, or has found a quorum without it
/// @param written whether the server has acknowledged writes alone
/// @param open false once a quorum has continued the fork
public record Fork(
        long name,
        String kind,
        long firstEpoch,
        long lastEpoch,
        long baseEpoch,
        Zxid baseZxid,
        boolean hasBase,
        boolean written,
        boolean open) {
    public static final Fork NONE = new Fork(0, "", 0, 0, 0, Zxid.ZERO, false, false, false);

    /// The lineage of a directory with this record. All directories of one fork get the same id.
    public Lineage lineage(long historyId, long recoveredEpoch) {
        boolean isRecovery = kind.equals("RECOVERY");
        if (!open) {
            // LEADERINFO shows a recovery only in its fork.
            Ancestry recovered = isRecovery && recoveredEpoch <= firstEpoch
                    ? new Ancestry(List.of(historyId), baseZxid, firstEpoch, 0)
                    : new Ancestry(List.of(historyId), Zxid.ZERO, recoveredEpoch, 0);
            return Lineage.shared(historyId)
                    .withZooKeeper()
                    .withAncestry(recovered.recoveredEpoch() > 0 ? recovered : Ancestry.NONE);
        }
        if (kind.equals("RESTORE")) {
            return written
                    ? Lineage.begin(Origin.ONLY_VOTER, lastEpoch, name + lastEpoch)
                    : Lineage.begin(Origin.RESTORE, lastEpoch, name);
        }
        Origin ofOwner = isRecovery ? Origin.RECOVERY : Origin.ONLY_VOTER;
        Lineage begun = Lineage.begin(hasBase ? ofOwner : written ? Origin.APART : Origin.SHARED, lastEpoch, name);
        if (isRecovery && (hasBase || recoveredEpoch == firstEpoch)) {
            return begun.withAncestry(new Ancestry(List.of(historyId, 0L), baseZxid, firstEpoch, baseEpoch));
        }
        // An ensemble that began with one voter must keep its id while its observers are upgraded.
        return firstEpoch <= 1 && historyId != 0
                ? begun.withId(historyId).withZooKeeper()
                : begun.withAncestry(new Ancestry(List.of(historyId), baseZxid, 0, 0));
    }

    /// What this record says of a directory in `epoch`. It was saved before its epochs, and only a quorum, or other
    /// software, moves the directory beyond them.
    public Fork at(long epoch) {
        return epoch < firstEpoch
                ? NONE
                : new Fork(
                        name,
                        kind,
                        firstEpoch,
                        lastEpoch,
                        baseEpoch,
                        baseZxid,
                        hasBase,
                        written,
                        open && epoch <= lastEpoch);
    }

    static Fork read(JuteReader in) {
        long name = in.remaining() == 0 ? 0 : in.readLong();
        if (name == 0) {
            return NONE;
        }
        String kind = in.readNonNullString("kind of fork");
        long firstEpoch = PeerReport.readEpoch(in);
        long lastEpoch = PeerReport.readEpoch(in);
        long baseEpoch = PeerReport.readEpoch(in);
        Zxid base = new Zxid(in.readLong());
        return new Fork(
                name,
                kind,
                firstEpoch,
                lastEpoch,
                baseEpoch,
                base,
                in.readBoolean(),
                in.readBoolean(),
                in.readBoolean());
    }
}

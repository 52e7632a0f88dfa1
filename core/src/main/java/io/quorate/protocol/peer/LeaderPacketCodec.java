package io.quorate.protocol.peer;

import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.TxnCodec;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// The packets that a leader sends:
///
/// ```
/// type                zxid                    data
/// LEADERINFO          start of the new epoch  int protocolVersion, then optionally TaggedFields, or a long:
///                                             the first epoch with 40-bit counters if the version supports them
/// DIFF                last of the diff        -
/// TRUNC               last txn to keep        -
/// SNAP                of the snapshot         - or TaggedFields; the snapshot, or its missing part, follows
/// NEWLEADER           start of the new epoch  the configuration's text
/// UPTODATE            -1                      -
/// PROPOSAL, INFORM    of the txn              the txn
/// COMMIT              of the txn              -
/// COMMITANDACTIVATE   of the txn              long designatedLeader
/// INFORMANDACTIVATE   of the txn              long designatedLeader, the txn
/// PING                last proposed           -
/// REVALIDATE          -1                      long session, byte valid
/// SYNC                0                       -
/// HANDOVER            -1                      long successor
/// HANDOVERREFUSED     -1                      the reason in UTF-8
/// INSYNC              a shared mark, or -1    { long server }...
/// LASTMOVE            of the last move        -
/// FLUSHED             of the last flushed txn -
/// RENEWED             of the last expiry      -
/// EXPIRIES            see ExpiriesCodec
/// ```
final class LeaderPacketCodec {
    private LeaderPacketCodec() {}

    static PeerMessage.FromLeader read(Packet packet) {
        Zxid zxid = packet.zxid();
        return switch (packet.type()) {
            case Packet.LEADERINFO -> readLeaderInfo(zxid.epoch(), packet.requireData());
            case Packet.DIFF -> new PeerMessage.Diff(zxid);
            case Packet.TRUNC -> new PeerMessage.Trunc(zxid);
            case Packet.SNAP ->
                new PeerMessage.Snap(zxid, TaggedFields.read(packet.data()).snapshotPart());
            case Packet.NEWLEADER -> new PeerMessage.NewLeader(zxid, readConfig(packet));
            case Packet.UPTODATE -> new PeerMessage.UpToDate();
            case Packet.PROPOSAL -> new PeerMessage.Proposal(readTxn(packet));
            case Packet.INFORM -> new PeerMessage.Inform(readTxn(packet));
            case Packet.COMMIT -> new PeerMessage.Commit(zxid);
            case Packet.COMMITANDACTIVATE -> new PeerMessage.CommitAndActivate(zxid, readDesignatedLeader(packet));
            case Packet.INFORMANDACTIVATE -> readInformAndActivate(packet);
            case Packet.PING -> new PeerMessage.LeaderPing(zxid);
            case Packet.REVALIDATE -> readRevalidated(packet.requireData());
            case Packet.SYNC -> new PeerMessage.Synced();
            case Packet.HANDOVER -> new PeerMessage.HandOver(readDesignatedLeader(packet));
            case Packet.HANDOVERREFUSED ->
                new PeerMessage.HandOverRefused(new String(packet.requireData().readRest(), StandardCharsets.UTF_8));
            case Packet.LASTMOVE -> new PeerMessage.LastMove(zxid);
            case Packet.INSYNC -> readInSync(zxid, packet.requireData());
            case Packet.FLUSHED -> new PeerMessage.Flushed(zxid);
            case Packet.RENEWED -> new PeerMessage.Renewed(zxid);
            case Packet.EXPIRIES -> ExpiriesCodec.read(packet);
            default -> new PeerMessage.Unrecognized(packet.type());
        };
    }

    static void write(PeerMessage.FromLeader message, JuteWriter out) {
        switch (message) {
            case PeerMessage.LeaderInfo info -> writeLeaderInfo(info, out);
            case PeerMessage.Diff(Zxid zxid) -> Packet.write(Packet.DIFF, zxid, out);
            case PeerMessage.Trunc(Zxid zxid) -> Packet.write(Packet.TRUNC, zxid, out);
            case PeerMessage.Snap snap -> writeSnap(snap, out);
            case PeerMessage.NewLeader(Zxid zxid, String config) ->
                Packet.write(
                        Packet.NEWLEADER, zxid, config.isEmpty() ? null : config.getBytes(StandardCharsets.UTF_8), out);
            case PeerMessage.UpToDate ignored -> Packet.write(Packet.UPTODATE, Packet.NO_ZXID, out);
            case PeerMessage.Proposal(LoggedTxn txn) -> Packet.write(Packet.PROPOSAL, txn.zxid(), txn.encoded(), out);
            case PeerMessage.Inform(LoggedTxn txn) -> Packet.write(Packet.INFORM, txn.zxid(), txn.encoded(), out);
            case PeerMessage.Commit(Zxid zxid) -> Packet.write(Packet.COMMIT, zxid, out);
            case PeerMessage.CommitAndActivate(Zxid zxid, ServerId designatedLeader) ->
                Packet.writeServers(Packet.COMMITANDACTIVATE, zxid, List.of(designatedLeader), out);
            case PeerMessage.InformAndActivate(LoggedTxn txn, ServerId designatedLeader) -> {
                int begin = Packet.beginData(Packet.INFORMANDACTIVATE, txn.zxid(), out);
                out.writeLong(designatedLeader.value());
                out.writeBytes(txn.encoded());
                Packet.endData(begin, List.of(), out);
            }
            case PeerMessage.LeaderPing(Zxid lastProposed) -> Packet.write(Packet.PING, lastProposed, out);
            case PeerMessage.Revalidated(SessionId session, boolean valid) -> {
                int begin = Packet.beginData(Packet.REVALIDATE, Packet.NO_ZXID, out);
                out.writeLong(session.value());
                out.writeBoolean(valid);
                Packet.endData(begin, List.of(), out);
            }
            case PeerMessage.Synced ignored -> Packet.write(Packet.SYNC, Zxid.ZERO, out);
            case PeerMessage.HandOver(ServerId successor) ->
                Packet.writeServers(Packet.HANDOVER, Packet.NO_ZXID, List.of(successor), out);
            case PeerMessage.HandOverRefused(String reason) ->
                Packet.write(Packet.HANDOVERREFUSED, Packet.NO_ZXID, reason.getBytes(StandardCharsets.UTF_8), out);
            case PeerMessage.LastMove(Zxid zxid) -> Packet.write(Packet.LASTMOVE, zxid, out);
            case PeerMessage.Flushed(Zxid zxid) -> Packet.write(Packet.FLUSHED, zxid, out);
            case PeerMessage.InSync(List<ServerId> voters, Zxid sharedMark) ->
                Packet.writeServers(Packet.INSYNC, sharedMark, voters, out);
            case PeerMessage.Renewed(Zxid lastExpiry) -> Packet.write(Packet.RENEWED, lastExpiry, out);
            case PeerMessage.Expiries expiries -> ExpiriesCodec.write(expiries, out);
            case PeerMessage.Unrecognized(int type) -> Packet.write(type, Packet.NO_ZXID, out);
        }
    }

    private static PeerMessage.FromLeader readLeaderInfo(long newEpoch, JuteReader data) {
        int protocolVersion = data.readInt();
        boolean hasMore = data.remaining() >= Long.BYTES;
        TaggedFields fields = TaggedFields.read(data);
        PeerCapabilities leader = fields.capabilities();
        boolean longCounters =
                hasMore && leader.mayRunZooKeeper() && protocolVersion >= PeerCodec.LONG_COUNTERS_VERSION;
        return new PeerMessage.LeaderInfo(
                newEpoch,
                protocolVersion,
                longCounters,
                leader,
                longCounters ? null : fields.report().lineage());
    }

    private static PeerMessage.FromLeader readInSync(Zxid sharedMark, JuteReader data) {
        List<ServerId> voters = new ArrayList<>();
        while (data.remaining() > 0) {
            voters.add(new ServerId(data.readLong()));
        }
        return new PeerMessage.InSync(voters, sharedMark);
    }

    private static void writeLeaderInfo(PeerMessage.LeaderInfo info, JuteWriter out) {
        int begin = Packet.beginData(Packet.LEADERINFO, Zxid.startOf(info.newEpoch()), out);
        out.writeInt(info.protocolVersion());
        if (info.longCounters()) {
            out.writeLong(0);
        } else {
            PeerReport report = PeerReport.NONE.with(false, null, null, info.lineage());
            TaggedFields.of(info.capabilities(), false, report).write(out);
        }
        Packet.endData(begin, List.of(), out);
    }

    private static void writeSnap(PeerMessage.Snap snap, JuteWriter out) {
        if (snap.received().isEmpty()) {
            Packet.write(Packet.SNAP, snap.zxid(), out);
            return;
        }
        int begin = Packet.beginData(Packet.SNAP, snap.zxid(), out);
        TaggedFields.of(snap.received()).write(out);
        Packet.endData(begin, List.of(), out);
    }

    /// The configuration is absent if the learner uses an older protocol version.
    private static String readConfig(Packet packet) {
        JuteReader data = packet.data();
        return data == null ? "" : new String(data.readRest(), StandardCharsets.UTF_8);
    }

    private static LoggedTxn readTxn(Packet packet) {
        return readTxn(
                packet.type(), packet.zxid().value(), packet.requireData().readRest());
    }

    static LoggedTxn readTxn(int type, long zxid, byte[] encoded) {
        LoggedTxn txn = TxnCodec.decode(encoded);
        if (txn.zxid().value() != zxid) {
            throw new MalformedException("packet of type " + type + " for zxid " + new Zxid(zxid)
                    + " contains a txn with zxid " + txn.zxid() + "; expected the same");
        }
        return txn;
    }

    private static ServerId readDesignatedLeader(Packet packet) {
        return new ServerId(packet.requireData().readLong());
    }

    private static PeerMessage.FromLeader readInformAndActivate(Packet packet) {
        // Consumes the leader's id; the remaining data is the txn.
        ServerId designatedLeader = readDesignatedLeader(packet);
        return new PeerMessage.InformAndActivate(readTxn(packet), designatedLeader);
    }

    private static PeerMessage.FromLeader readRevalidated(JuteReader data) {
        return new PeerMessage.Revalidated(new SessionId(data.readLong()), data.readBoolean());
    }
}

package io.quorate.protocol.peer;

import io.quorate.model.Zxid;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.MalformedException;
import java.util.List;
import java.util.stream.Stream;

/// The latest time that a history was continued without a quorum. Zab lets the highest epoch win because only a
/// quorum can begin an epoch, so the epochs of a fork prove nothing. See `docs/decisions/restoring.md`.
///
/// A fork is *open* until a quorum with a second voter continues it. Encoded in the order of its components;
/// {@link #NONE} is empty.
///
/// @param name tells forks apart, also after they have ended; 0 only for {@link #NONE}
/// @param firstEpoch the first epoch that was begun alone
/// @param lastEpoch the last epoch that was begun alone
/// @param baseEpoch the epoch before the fork; for a recovery, the highest epoch that the command saw
/// @param baseZxid the last zxid before the fork
/// @param hasBase whether the server still has all that it acknowledged up to the base, so that it may vote by
/// the base
/// @param written whether this server has acknowledged changes of znodes alone
/// @param lastWrite the last of these changes, while the fork is open. On disk, only a restore over HTTP counts:
/// the log has the others
public record Fork(
        long name,
        Kind kind,
        long firstEpoch,
        long lastEpoch,
        long baseEpoch,
        Zxid baseZxid,
        boolean hasBase,
        boolean written,
        boolean open,
        Zxid lastWrite) {
    public static final Fork NONE = new Fork(0, Kind.ALONE, 0, 0, 0, Zxid.ZERO, false, false, false, Zxid.ZERO);

    /// How a fork began. Encoded by name.
    public enum Kind {
        /// As a standalone server, or as the only voter.
        ALONE,
        RESTORE,
        RECOVERY
    }

    /// A new fork without a base.
    ///
    /// @param identity equal for directories that begin the same fork
    public static Fork begin(Kind kind, long epoch, long identity) {
        return new Fork(identity == 0 ? 1 : identity, kind, epoch, epoch, 0, Zxid.ZERO, false, false, true, Zxid.ZERO);
    }

    public Fork withBase(long epoch, Zxid zxid) {
        return new Fork(name, kind, firstEpoch, lastEpoch, epoch, zxid, true, written, open, lastWrite);
    }

    public Fork withoutBase() {
        return new Fork(name, kind, firstEpoch, lastEpoch, baseEpoch, baseZxid, false, written, open, lastWrite);
    }

    public Fork withWritten(boolean isWritten) {
        return new Fork(name, kind, firstEpoch, lastEpoch, baseEpoch, baseZxid, hasBase, isWritten, open, lastWrite);
    }

    public Fork withLastWrite(Zxid zxid) {
        return new Fork(name, kind, firstEpoch, lastEpoch, baseEpoch, baseZxid, hasBase, written, open, zxid);
    }

    /// The same epochs as a fork that no other server has, without a base.
    public Fork renamed(long identity) {
        return begin(Kind.ALONE, firstEpoch, identity).continuedIn(lastEpoch);
    }

    public Fork continuedIn(long epoch) {
        return new Fork(
                name,
                kind,
                firstEpoch,
                Math.max(lastEpoch, epoch),
                baseEpoch,
                baseZxid,
                hasBase,
                written,
                open,
                lastWrite);
    }

    public Fork ended() {
        return new Fork(name, kind, firstEpoch, lastEpoch, baseEpoch, baseZxid, hasBase, written, false, Zxid.ZERO);
    }

    /// What this record says of a directory whose current epoch is `epoch`. A record is saved before its
    /// epochs. Only a quorum, or other software, moves the directory beyond them.
    public Fork at(long epoch) {
        if (epoch < firstEpoch) {
            return NONE;
        }
        return open && epoch > lastEpoch ? ended() : this;
    }

    /// Whether a server with the record `other` has this fork. If that server has ended the fork, this one must not
    /// have run alone again since.
    public boolean isSharedBy(Fork other) {
        return name == other.name && (other.open || other.lastEpoch >= lastEpoch);
    }

    /// Whether this is a recovery on a voter, which the other voters may have to obey.
    public boolean isOpenRecovery() {
        return open && kind == Kind.RECOVERY && hasBase;
    }

    /// `history` as far as other voters may have it too.
    public HistorySummary sharedPartOf(HistorySummary history) {
        if (!open) {
            return history;
        }
        // A recovery gives up all txns of the epochs that it saw.
        Zxid last = kind == Kind.RECOVERY ? Zxid.of(baseEpoch, Zxid.LAST_COUNTER) : baseZxid;
        return hasBase ? history.withEnd(baseEpoch, last) : history.withEnd(0, Zxid.ZERO);
    }

    void write(JuteWriter out) {
        if (name != 0) {
            out.writeLong(name);
            out.writeString(kind.name());
            List.of(firstEpoch, lastEpoch, baseEpoch, baseZxid.value()).forEach(out::writeLong);
            List.of(hasBase, written, open).forEach(out::writeBoolean);
            out.writeLong(lastWrite.value());
        }
    }

    static Fork read(JuteReader in) {
        long name = in.remaining() == 0 ? 0 : in.readLong();
        return name == 0
                ? NONE
                : new Fork(
                        name,
                        kindOf(in.readNonNullString("kind of fork")),
                        readEpoch(in),
                        readEpoch(in),
                        readEpoch(in),
                        new Zxid(in.readLong()),
                        in.readBoolean(),
                        in.readBoolean(),
                        in.readBoolean(),
                        new Zxid(in.readLong()));
    }

    /// A kind of a later release counts as a restore, which has the fewest rights.
    public static Kind kindOf(String name) {
        return Stream.of(Kind.values())
                .filter(kind -> kind.name().equals(name))
                .findFirst()
                .orElse(Kind.RESTORE);
    }

    private static long readEpoch(JuteReader in) {
        long epoch = in.readLong();
        if (epoch < 0 || epoch > Integer.MAX_VALUE) {
            throw new MalformedException("fork with the epoch " + epoch + "; expected 0 to " + Integer.MAX_VALUE);
        }
        return epoch;
    }
}

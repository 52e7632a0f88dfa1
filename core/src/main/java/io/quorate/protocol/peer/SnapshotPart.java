package io.quorate.protocol.peer;

import io.quorate.model.Zxid;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.MalformedException;

/// The prefix of a snapshot stream that a learner received before its connection broke. The learner appends it
/// to ACKEPOCH. A leader that resumes the transfer echoes it as the data of SNAP:
///
/// ```
/// long zxid, long bytes, int checksum
/// ```
///
/// Leaders without this feature ignore the extra bytes and send the whole snapshot.
///
/// @param checksum the CRC-32C of the received bytes
public record SnapshotPart(Zxid zxid, long bytes, int checksum) {
    public static final SnapshotPart NONE = new SnapshotPart(Zxid.UNKNOWN, 0, 0);

    public boolean isEmpty() {
        return bytes == 0;
    }

    void write(JuteWriter out) {
        out.writeLong(zxid.value());
        out.writeLong(bytes);
        out.writeInt(checksum);
    }

    static SnapshotPart read(JuteReader in) {
        var part = new SnapshotPart(new Zxid(in.readLong()), in.readLong(), in.readInt());
        if (part.bytes <= 0) {
            throw new MalformedException("partial snapshot has " + part.bytes + " bytes; expected 1 or more");
        }
        return part;
    }
}

package io.quorate.protocol.peer;

import io.quorate.model.Identity;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.AclCodec;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.MalformedException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A quorum packet whose data has not been decoded yet. `identities` may be empty.
record Packet(int type, Zxid zxid, @Nullable JuteReader data, List<Identity> identities) {
    static final int REQUEST = 1;
    static final int PROPOSAL = 2;
    static final int ACK = 3;
    static final int COMMIT = 4;
    static final int PING = 5;
    static final int REVALIDATE = 6;
    static final int SYNC = 7;
    static final int INFORM = 8;
    static final int COMMITANDACTIVATE = 9;
    static final int NEWLEADER = 10;
    static final int FOLLOWERINFO = 11;
    static final int UPTODATE = 12;
    static final int DIFF = 13;
    static final int TRUNC = 14;
    static final int SNAP = 15;
    static final int OBSERVERINFO = 16;
    static final int LEADERINFO = 17;
    static final int ACKEPOCH = 18;
    static final int INFORMANDACTIVATE = 19;

    // ZooKeeper lacks these types. They are sent only to a server that has announced its support.
    static final int HANDOVER = 1001;
    static final int HANDOVERREQUEST = 1002;
    static final int HANDOVERREFUSED = 1003;
    static final int INSYNC = 1004;
    static final int LASTMOVE = 1005;
    static final int RENEW = 1006;
    static final int RENEWED = 1007;
    static final int EXPIRIES = 1008;
    static final int FLUSHED = 1009;
    static final int CONTROL = 1010;

    static final int TYPE_AND_ZXID_BYTES = 12;

    /// The size of a packet without data and identities.
    static final int EMPTY_BYTES = TYPE_AND_ZXID_BYTES + 2 * Integer.BYTES;

    /// The zxid field of packets that have no zxid.
    static final Zxid NO_ZXID = new Zxid(-1);

    static Packet read(JuteReader in) {
        int type = in.readInt();
        Zxid zxid = new Zxid(in.readLong());
        JuteReader data = in.readSlice();
        int count = in.readCount(AclCodec.MIN_IDENTITY_BYTES);
        if (count <= 0) {
            return new Packet(type, zxid, data, List.of());
        }
        Identity[] identities = new Identity[count];
        for (int i = 0; i < count; i++) {
            identities[i] = AclCodec.readIdentity(in);
        }
        return new Packet(type, zxid, data, List.of(identities));
    }

    /// @throws MalformedException if the data is null
    JuteReader requireData() {
        if (data == null) {
            throw new MalformedException(
                    "packet of type " + type + " with zxid " + zxid + " has no data; this type requires data");
        }
        return data;
    }

    /// Writes a packet without data.
    static void write(int type, Zxid zxid, JuteWriter out) {
        out.writeInt(type);
        out.writeLong(zxid.value());
        // Null data and null identities.
        out.writeLong(-1);
    }

    /// Writes a packet whose data is already encoded.
    static void write(int type, Zxid zxid, byte @Nullable [] data, JuteWriter out) {
        out.writeInt(type);
        out.writeLong(zxid.value());
        out.writeBuffer(data);
        // Null identities.
        out.writeInt(-1);
    }

    /// Writes the start of a packet, up to its data.
    ///
    /// @return the position to pass to {@link #endData}
    static int beginData(int type, Zxid zxid, JuteWriter out) {
        out.writeInt(type);
        out.writeLong(zxid.value());
        return out.beginBuffer();
    }

    /// Writes the end of a packet, after its data. An empty list of identities is written as null, as in
    /// ZooKeeper.
    static void endData(int begin, List<Identity> identities, JuteWriter out) {
        out.endBuffer(begin);
        out.writeInt(identities.isEmpty() ? -1 : identities.size());
        for (int i = 0; i < identities.size(); i++) {
            AclCodec.writeIdentity(identities.get(i), out);
        }
    }

    /// Appends a packet whose data are server ids.
    static void writeServers(int type, Zxid zxid, List<ServerId> servers, JuteWriter out) {
        int begin = beginData(type, zxid, out);
        servers.forEach(server -> out.writeLong(server.value()));
        endData(begin, List.of(), out);
    }
}

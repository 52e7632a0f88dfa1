package io.quorate.protocol.peer;

import io.quorate.model.Zxid;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.JuteWriter;

/// CONTROL, which has a number in place of its zxid, and no data. Only the transport reads it, so a {@link
/// PacketReader} returns it as unrecognized.
///
/// | where | the number |
/// | --- | --- |
/// | from the leader, after UPTODATE | a token for this link |
/// | from the learner, first on a control connection | that token |
/// | on a control connection, before each other packet | the position of its original among the control packets |
/// | on a control connection, to keep it alive | 0 |
public final class ControlPacket {

    private ControlPacket() {}

    public static void write(long number, JuteWriter out) {
        Packet.write(Packet.CONTROL, new Zxid(number), out);
    }

    public static boolean is(PeerMessage message) {
        return message instanceof PeerMessage.Unrecognized(int type) && type == Packet.CONTROL;
    }

    /// @param offset of the packet's first byte
    public static long numberAt(byte[] bytes, int offset) {
        return JuteReader.longAt(bytes, offset + Integer.BYTES);
    }
}

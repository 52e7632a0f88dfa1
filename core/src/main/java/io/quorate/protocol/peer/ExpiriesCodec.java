package io.quorate.protocol.peer;

import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.JuteWriter;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The packet that goes in both directions:
///
/// ```
/// type      zxid                data
/// EXPIRIES  start of the epoch  long sequence, long clockMillis, { long session, long atMillis, byte wasRestarted }...
/// ```
final class ExpiriesCodec {
    private ExpiriesCodec() {}

    static PeerMessage.Expiries read(Packet packet) {
        JuteReader data = packet.requireData();
        long sequence = data.readLong();
        long clockMillis = data.readLong();
        Map<SessionId, PeerMessage.Expiry> sessions = new LinkedHashMap<>();
        while (data.remaining() > 0) {
            sessions.put(new SessionId(data.readLong()), new PeerMessage.Expiry(data.readLong(), data.readBoolean()));
        }
        return new PeerMessage.Expiries(
                packet.zxid().epoch(), sequence, clockMillis, Collections.unmodifiableMap(sessions));
    }

    static void write(PeerMessage.Expiries expiries, JuteWriter out) {
        int begin = Packet.beginData(Packet.EXPIRIES, Zxid.startOf(expiries.epoch()), out);
        out.writeLong(expiries.sequence());
        out.writeLong(expiries.clockMillis());
        expiries.sessions().forEach((session, expiry) -> {
            out.writeLong(session.value());
            out.writeLong(expiry.atMillis());
            out.writeBoolean(expiry.wasRestarted());
        });
        Packet.endData(begin, List.of(), out);
    }
}

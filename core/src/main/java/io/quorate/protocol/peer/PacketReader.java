package io.quorate.protocol.peer;

import io.quorate.model.Identity;
import io.quorate.model.Zxid;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.MalformedException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Decodes the packets of one link from the bytes that have arrived so far.
///
/// Each write causes a REQUEST, PROPOSAL, ACK and COMMIT. These are decoded here in one pass; all other packets are
/// left to {@link PeerCodec}.
public final class PacketReader {
    /// The allowance for the header and the auth ids of a packet, in addition to its data.
    private static final int MAX_OVERHEAD_BYTES = 1 << 20;

    private static final int DATA_OFFSET = Packet.TYPE_AND_ZXID_BYTES + Integer.BYTES;

    /// Longer identities are decoded for each request, and are not kept.
    private static final int MAX_KEPT_IDENTITY_BYTES = 4096;

    private final int maxBufferBytes;
    private int consumedBytes;
    private int consumedPackets;

    /// The identities of the last forwarded request, and their encoding. The next request usually has the same.
    private List<Identity> identities = List.of();

    private byte[] encodedIdentities = {-1, -1, -1, -1};

    public PacketReader(int maxBufferBytes) {
        this.maxBufferBytes = maxBufferBytes;
    }

    /// The size of the message that was returned last.
    public int consumedBytes() {
        return consumedBytes;
    }

    /// The number of packets in the message that was returned last.
    public int consumedPackets() {
        return consumedPackets;
    }

    /// Returns the message at `offset`, or null if it is incomplete.
    ///
    /// @throws MalformedException if the packet is malformed or too large
    public PeerMessage.@Nullable FromLeader readFromLeader(byte[] bytes, int offset, int length) {
        consumedPackets = 1;
        if (isEmptyPacket(Packet.COMMIT, bytes, offset, length)) {
            consumedBytes = Packet.EMPTY_BYTES;
            return new PeerMessage.Commit(new Zxid(zxidAt(bytes, offset)));
        }
        int dataBytes = dataBytes(Packet.PROPOSAL, bytes, offset, length);
        int dataEnd = offset + DATA_OFFSET + dataBytes;
        if (dataBytes >= 0 && JuteReader.intAt(bytes, dataEnd) == -1) {
            consumedBytes = Packet.EMPTY_BYTES + dataBytes;
            byte[] txn = Arrays.copyOfRange(bytes, offset + DATA_OFFSET, dataEnd);
            return new PeerMessage.Proposal(LeaderPacketCodec.readTxn(Packet.PROPOSAL, zxidAt(bytes, offset), txn));
        }
        JuteReader packet = wholePacket(bytes, offset, length);
        return packet == null ? null : PeerCodec.readFromLeader(packet);
    }

    /// Returns the message at `offset`, or null if it is incomplete. Of consecutive ACKs of txns, only the last is
    /// returned, because it implies the others.
    ///
    /// @throws MalformedException if the packet is malformed or too large
    public PeerMessage.@Nullable FromLearner readFromLearner(byte[] bytes, int offset, int length) {
        int end = offset + length;
        int at = offset;
        while (isEmptyPacket(Packet.ACK, bytes, at, end - at) && (int) zxidAt(bytes, at) != 0) {
            at += Packet.EMPTY_BYTES;
        }
        if (at > offset) {
            consumedBytes = at - offset;
            consumedPackets = consumedBytes / Packet.EMPTY_BYTES;
            return new PeerMessage.Ack(new Zxid(zxidAt(bytes, at - Packet.EMPTY_BYTES)));
        }
        consumedPackets = 1;
        int dataBytes = dataBytes(Packet.REQUEST, bytes, offset, length);
        int dataEnd = offset + DATA_OFFSET + dataBytes;
        if (dataBytes >= 0 && hasLastIdentities(bytes, dataEnd, end)) {
            consumedBytes = DATA_OFFSET + dataBytes + encodedIdentities.length;
            return LearnerPacketCodec.readForward(new JuteReader(bytes, offset + DATA_OFFSET, dataBytes), identities);
        }
        JuteReader packet = wholePacket(bytes, offset, length);
        PeerMessage.FromLearner message = packet == null ? null : PeerCodec.readFromLearner(packet);
        if (message instanceof PeerMessage.Forward forward
                && offset + consumedBytes - dataEnd <= MAX_KEPT_IDENTITY_BYTES) {
            identities = forward.identities();
            encodedIdentities = Arrays.copyOfRange(bytes, dataEnd, offset + consumedBytes);
        }
        return message;
    }

    private boolean hasLastIdentities(byte[] bytes, int from, int end) {
        int length = encodedIdentities.length;
        return length <= end - from && Arrays.equals(bytes, from, from + length, encodedIdentities, 0, length);
    }

    /// Whether a complete packet of `type` without data and identities is at `offset`.
    private static boolean isEmptyPacket(int type, byte[] bytes, int offset, int length) {
        return length >= Packet.EMPTY_BYTES
                && JuteReader.intAt(bytes, offset) == type
                && JuteReader.intAt(bytes, offset + Packet.TYPE_AND_ZXID_BYTES) == -1
                && JuteReader.intAt(bytes, offset + DATA_OFFSET) == -1;
    }

    /// The size of the data, if a packet of `type` with valid data has arrived up to its number of identities.
    /// Otherwise negative.
    private int dataBytes(int type, byte[] bytes, int offset, int length) {
        if (length < Packet.EMPTY_BYTES || JuteReader.intAt(bytes, offset) != type) {
            return -1;
        }
        int dataBytes = JuteReader.intAt(bytes, offset + Packet.TYPE_AND_ZXID_BYTES);
        return dataBytes <= Math.min(maxBufferBytes, length - Packet.EMPTY_BYTES) ? dataBytes : -1;
    }

    private static long zxidAt(byte[] bytes, int offset) {
        return JuteReader.longAt(bytes, offset + Integer.BYTES);
    }

    private @Nullable JuteReader wholePacket(byte[] bytes, int offset, int length) {
        int size = PeerCodec.sizeOfPacket(bytes, offset, length, maxBufferBytes);
        long max = (long) maxBufferBytes + MAX_OVERHEAD_BYTES;
        if ((size < 0 ? length : size) > max) {
            throw new MalformedException("packet of more than " + max + " bytes, which is the limit", true);
        }
        if (size < 0 || size > length) {
            return null;
        }
        consumedBytes = size;
        return new JuteReader(bytes, offset, size);
    }
}

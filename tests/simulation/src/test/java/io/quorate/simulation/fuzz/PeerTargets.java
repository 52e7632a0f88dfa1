package io.quorate.simulation.fuzz;

import io.quorate.protocol.JuteReader;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.peer.ElectionCodec;
import io.quorate.protocol.peer.ElectionCodec.Hello;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.PacketReader;
import io.quorate.protocol.peer.PeerCodec;
import io.quorate.protocol.peer.PeerMessage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Fuzz targets for the protocols between servers: leader and learner packets, and the election port.
final class PeerTargets {
    private static final int MAX_CHECKED_PREFIX = 400;
    private static final int NOT_YET = -1;
    private static final int MALFORMED = -2;

    private PeerTargets() {}

    /// An input is the stream of packets that a learner receives.
    static void fromLeader(byte[] stream) throws Exception {
        packets(stream, PeerCodec::readFromLeader, PacketReader::readFromLeader);
    }

    /// An input is the stream of packets that a leader receives.
    static void fromLearner(byte[] stream) throws Exception {
        packets(stream, PeerCodec::readFromLearner, PacketReader::readFromLearner);
    }

    private interface Direction {
        @Nullable
        PeerMessage read(PacketReader reader, byte[] bytes, int offset, int length);
    }

    private static void packets(byte[] stream, Function<JuteReader, PeerMessage> codec, Direction direction)
            throws Exception {
        Received whole = GuardedDecoder.decodeOrNull(stream, () -> new Received(codec).take(stream, 0, stream.length));
        if (whole == null) {
            throw new AssertionError("a malformed packet must be recorded, not thrown");
        }
        Received cut = new Received(codec);
        int from = 0;
        for (int length : Pieces.of(stream)) {
            cut.take(stream, from, length);
            from += length;
        }
        DeepEquality.check(whole.messages, cut.messages);
        DeepEquality.check(whole.error == null, cut.error == null);
        whole.messages.forEach(message -> writeAndRead(message, codec));
        checkPrefixes(stream, PeerTargets::sizeOfPacket);
        checkReader(stream, direction, whole);
    }

    /// The reader of a link must agree with the codec, except that it skips ACKs.
    private static void checkReader(byte[] stream, Direction direction, Received expected) {
        PacketReader reader = new PacketReader(JuteReader.MAX_BUFFER_BYTES);
        int packets = 0;
        boolean malformed = false;
        try {
            PeerMessage message;
            int at = 0;
            while ((message = direction.read(reader, stream, at, stream.length - at)) != null) {
                at += reader.consumedBytes();
                packets += reader.consumedPackets();
                DeepEquality.check(expected.messages.get(packets - 1), message);
            }
        } catch (MalformedException _) {
            malformed = true;
        }
        DeepEquality.check(expected.messages.size(), packets);
        // Only the reader limits the size of a whole packet, also of an incomplete one.
        DeepEquality.check(true, malformed || expected.error == null);
    }

    private static int sizeOfPacket(byte[] bytes, int offset, int length) {
        return PeerCodec.sizeOfPacket(bytes, offset, length, JuteReader.MAX_BUFFER_BYTES);
    }

    private static void writeAndRead(PeerMessage message, Function<JuteReader, PeerMessage> codec) {
        byte[] written = PeerSeeds.written(message);
        DeepEquality.check(written.length, sizeOfPacket(written, 0, written.length));
        DeepEquality.check(message, codec.apply(new JuteReader(written)));
    }

    /// Decodes the complete packets among the bytes received so far.
    private static final class Received {
        private final Function<JuteReader, PeerMessage> codec;
        private final List<PeerMessage> messages = new ArrayList<>();
        private byte[] unread = {};
        private @Nullable String error;

        Received(Function<JuteReader, PeerMessage> codec) {
            this.codec = codec;
        }

        Received take(byte[] bytes, int offset, int length) {
            if (error != null) {
                return this;
            }
            byte[] all = Arrays.copyOf(unread, unread.length + length);
            System.arraycopy(bytes, offset, all, unread.length, length);
            int position = 0;
            try {
                int size = sizeOfPacket(all, position, all.length - position);
                while (size >= 0 && size <= all.length - position) {
                    messages.add(codec.apply(new JuteReader(all, position, size)));
                    position += size;
                    size = sizeOfPacket(all, position, all.length - position);
                }
            } catch (MalformedException e) {
                error = e.getMessage();
            }
            unread = Arrays.copyOfRange(all, position, all.length);
            return this;
        }
    }

    static void hello(byte[] bytes) throws Exception {
        Hello hello = GuardedDecoder.decodeOrNull(bytes, () -> ElectionCodec.readHello(bytes));
        if (hello != null) {
            DeepEquality.check(hello, ElectionCodec.readHello(ElectionCodec.writeHello(hello)));
        }
        checkPrefixes(bytes, ElectionCodec::sizeOfHello);
    }

    /// An input is a notification without its length prefix.
    static void notification(byte[] body) throws Exception {
        ElectionNotification read = GuardedDecoder.decodeOrNull(body, () -> ElectionCodec.read(body));
        if (read != null) {
            // Only two of the formats are still written, and the shorter one has no version field.
            int version = read.formatVersion() < 2 ? 0 : 2;
            DeepEquality.check(
                    new ElectionNotification(
                            read.state(),
                            read.vote(),
                            version,
                            read.config(),
                            read.capabilities(),
                            read.suspectsLeader(),
                            read.report(),
                            read.proposedConfig()),
                    ElectionCodec.read(ElectionCodec.write(read)));
        }
    }

    private interface Size {
        int of(byte[] bytes, int offset, int length);
    }

    /// Once a prefix yields a size or is malformed, more bytes must not change that result.
    private static void checkPrefixes(byte[] bytes, Size size) {
        int known = NOT_YET;
        for (int length = 0; length <= Math.min(bytes.length, MAX_CHECKED_PREFIX); length++) {
            int sizeOf = sizeOf(bytes, length, size);
            if (known != NOT_YET && sizeOf != known) {
                throw new AssertionError(
                        "the size was " + known + " and with " + length + " bytes it becomes " + sizeOf);
            }
            known = sizeOf;
        }
    }

    private static int sizeOf(byte[] bytes, int length, Size size) {
        try {
            return size.of(bytes, 0, length);
        } catch (MalformedException e) {
            return MALFORMED;
        }
    }
}

package io.quorate.protocol.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnHeader;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PacketReaderTest {
    private static final SessionId SESSION = new SessionId(7);
    private static final Identity ALICE = new Identity("sasl", "alice");
    private static final Identity BOB = new Identity("sasl", "bobby");

    private final PacketReader reader = new PacketReader(JuteReader.MAX_BUFFER_BYTES);

    @Test
    void packetsOfALeaderAreReturnedOnceTheyAreComplete() {
        Zxid zxid = Zxid.of(2, 0x8000_0001L);
        for (PeerMessage message :
                List.of(proposal(zxid), new PeerMessage.Commit(zxid), new PeerMessage.LeaderPing(zxid))) {
            byte[] bytes = encode(message);
            for (int length = 0; length < bytes.length; length++) {
                assertThat(reader.readFromLeader(bytes, 0, length)).isNull();
            }
            assertThat(reader.readFromLeader(bytes, 0, bytes.length))
                    .usingRecursiveComparison()
                    .isEqualTo(message);
            assertThat(reader.consumedBytes()).isEqualTo(bytes.length);
        }
    }

    @Test
    void eachRequestKeepsItsOwnIdentities() {
        Identity large = new Identity("x509", "n".repeat(5000));
        PeerMessage[] requests = {
            forward(),
            forward(ALICE),
            forward(ALICE),
            forward(BOB),
            forward(BOB, ALICE),
            forward(BOB),
            forward(large),
            forward(large),
            forward(BOB),
            forward()
        };
        assertThat(readFromLearner(requests)).containsExactly(requests);
    }

    @Test
    void requestWithKnownIdentitiesIsReturnedOnceItIsComplete() {
        assertThat(readFromLearner(forward(ALICE))).hasSize(1);
        byte[] bytes = encode(forward(ALICE));
        for (int length = 0; length < bytes.length; length++) {
            assertThat(reader.readFromLearner(bytes, 0, length)).isNull();
        }
    }

    @Test
    void runOfAcksEndsAtOtherPacketsAndAtTheAckOfNewLeader() {
        assertThat(readFromLearner(ack(1, 8), ack(1, 9), ack(2, 0), ack(2, 0), ack(2, 1), forward(), ack(2, 2)))
                .containsExactly(ack(1, 9), ack(2, 0), ack(2, 0), ack(2, 1), forward(), ack(2, 2));
    }

    @Test
    void runOfAcksCountsItsCompletePackets() {
        byte[] bytes = encode(ack(1, 1), ack(1, 2), ack(1, 3));
        assertThat(reader.readFromLearner(bytes, 0, bytes.length - 1)).isEqualTo(ack(1, 2));
        assertThat(reader.consumedPackets()).isEqualTo(2);
        assertThat(reader.consumedBytes()).isEqualTo(2 * Packet.EMPTY_BYTES);
    }

    @Test
    void proposalMustFitItsZxidAndTheLimit() {
        byte[] bytes = encode(proposal(Zxid.of(1, 1)));
        assertThatThrownBy(() -> new PacketReader(16).readFromLeader(bytes, 0, bytes.length))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining("expected -1 to 16");
        bytes[Packet.TYPE_AND_ZXID_BYTES - 1]++;
        assertThatThrownBy(() -> reader.readFromLeader(bytes, 0, bytes.length))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining("contains a txn with zxid 0x100000001");
    }

    private List<PeerMessage> readFromLearner(PeerMessage... messages) {
        byte[] bytes = encode(messages);
        List<PeerMessage> read = new ArrayList<>();
        for (int at = 0; at < bytes.length; at += reader.consumedBytes()) {
            PeerMessage message = reader.readFromLearner(bytes, at, bytes.length - at);
            if (message == null) {
                break;
            }
            read.add(message);
        }
        return read;
    }

    private static PeerMessage proposal(Zxid zxid) {
        return new PeerMessage.Proposal(
                TxnCodec.toLogged(new TxnHeader(SESSION, 1, zxid, 0), new Txn.Delete(OpCode.DELETE, "/a"), null));
    }

    private static PeerMessage forward(Identity... identities) {
        return new PeerMessage.Forward(SESSION, 1, new Request.Delete("/a", -1), List.of(identities));
    }

    private static PeerMessage ack(long epoch, long counter) {
        return new PeerMessage.Ack(Zxid.of(epoch, counter));
    }

    private static byte[] encode(PeerMessage... messages) {
        JuteWriter out = new JuteWriter();
        for (PeerMessage message : messages) {
            PeerCodec.write(message, out);
        }
        return out.toByteArray();
    }
}

package io.quorate.benchmark.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.benchmark.etcd.ScriptedMember.Disconnect;
import io.quorate.benchmark.etcd.ScriptedMember.Failure;
import io.quorate.benchmark.etcd.ScriptedMember.Reply;
import io.quorate.benchmark.etcd.ScriptedMember.Success;
import io.quorate.benchmark.load.Load;
import io.quorate.benchmark.load.LoadFailure;
import io.quorate.benchmark.load.LoadStats;
import io.quorate.benchmark.load.Znodes;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class EtcdLoadTest {
    private static final String WRONG = "not an answer to its request";

    private static Message atRevision(long revision) {
        return Message.EMPTY.with(1, Message.EMPTY.with(1, -1).with(3, revision).toArray());
    }

    private static Reply success(Message reply) {
        return new Success(EtcdCall.framed(reply));
    }

    private static Reply found(byte[] value) {
        return success(
                atRevision(7).with(2, Message.EMPTY.with(2, 7).with(5, value).toArray()));
    }

    private static LoadStats run(ScriptedMember member, Iterator<EtcdCall> calls, int inFlight) throws LoadFailure {
        try (EtcdLoad load = EtcdLoad.connect(List.of(member.endpoint()), 1, 1)) {
            return load.run(List.of(calls), inFlight, Load.UNTIL_EXHAUSTED);
        }
    }

    @Test
    void keepsRequestsInFlightAndAcceptsRepliesInAnyOrder() throws Exception {
        try (var member = new ScriptedMember(4, number -> success(atRevision(200 + number)))) {
            LoadStats stats = run(member, EtcdCall.creations("/a", 12), 4);
            assertThat(stats.errors()).isEmpty();
            assertThat(stats.operations()).isEqualTo(12);
            assertThat(member.requests).doesNotHaveDuplicates();
            assertThat(member.requests)
                    .contains(HexFormat.of().formatHex(EtcdCall.put("/a/0000000011", Znodes.content("/a")).body));
        }
    }

    @Test
    void aReadIsSerializableAndMustReturnTheValue() throws Exception {
        List<Reply> replies = List.of(
                found(Znodes.content("/a")),
                found(Znodes.content("/b")),
                success(atRevision(7)),
                success(new Message(ByteBuffer.wrap(new byte[] {0x0a, 0x7f}))),
                new Success(new byte[2]));
        EtcdCall read = EtcdCall.like(Znodes.get("/a").request());
        try (var member = new ScriptedMember(1, replies::get)) {
            LoadStats stats =
                    run(member, Collections.nCopies(replies.size(), read).iterator(), 1);
            assertThat(stats.operations()).isOne();
            assertThat(stats.errors()).isEqualTo(Map.of(WRONG, 4L));
            // Five bytes of prefix, the key as field 1, and `serializable` as field 7.
            assertThat(member.requests).containsOnly("0000000006" + "0a022f61" + "3801");
        }
    }

    @Test
    void aPutMustSucceedAndRaiseTheRevision() throws Exception {
        List<Reply> replies = List.of(success(atRevision(7)), success(atRevision(7)), new Failure(8, "no space"));
        try (var member = new ScriptedMember(1, replies::get)) {
            LoadStats stats = run(member, EtcdCall.creations("/a", 3), 1);
            assertThat(stats.operations()).isOne();
            assertThat(stats.errors()).isEqualTo(Map.of(WRONG, 1L, "no space (gRPC status 8)", 1L));
        }
    }

    @Test
    void aClosedConnectionFailsTheRun() {
        try (var member = new ScriptedMember(2, _ -> new Disconnect())) {
            assertThatThrownBy(() -> run(member, EtcdCall.creations("/a", 3), 2))
                    .isInstanceOf(LoadFailure.class)
                    .hasMessageContaining("etcd at " + member.endpoint());
        }
    }

    @Test
    void theCleanUpCountsTheKeysAndCompactsAtTheirDeletion() throws Exception {
        try (var member = new ScriptedMember(1, _ -> success(atRevision(9).with(2, 3)))) {
            var keys = new EtcdKeys(List.of(member.endpoint()), "/a", List.of("/a1"));
            keys.delete(2);
            // The range from /a to /b, a physical compaction at revision 9, and the defragmentation.
            assertThat(member.requests)
                    .containsExactly("0000000008" + "0a022f61" + "12022f62", "0000000004" + "08091001", "0000000000");
            assertThatThrownBy(() -> keys.delete(3)).hasMessageContainingAll("deleting 4 keys", WRONG);
        }
    }
}

package io.quorate.acceptance.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.RawSession;
import io.quorate.acceptance.harness.RawSession.Body;
import io.quorate.acceptance.harness.RawSession.Reply;
import io.quorate.acceptance.load.Parallel;
import java.util.Collections;
import java.util.Map;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.MultiHeader;
import org.junit.jupiter.api.Test;

/// A small request can ask for many large values. A server with a heap of 192 MB survives that, also from many
/// clients at once.
final class LargeRepliesTest extends OnTestbed {
    private static final int VALUE_BYTES = 100_000;
    private static final int SESSION_MILLIS = 60_000;

    private static Body reads(int count) {
        return out -> {
            for (int i = 0; i < count; i++) {
                new MultiHeader(OpCode.getData, false, -1).serialize(out, "");
                out.writeString("/large", "");
                out.writeBool(false, "");
            }
            new MultiHeader(-1, true, -1).serialize(out, "");
        };
    }

    /// Returns the number of values in the reply that have the expected length.
    private static int values(Member member, int asked) throws Exception {
        try (RawSession session = new RawSession(member, SESSION_MILLIS)) {
            Reply answer = session.ask(OpCode.multiRead, reads(asked));
            assertThat(answer.error()).isZero();
            int count = 0;
            MultiHeader header = new MultiHeader();
            header.deserialize(answer.body(), "");
            while (!header.getDone()) {
                count += answer.body().readBuffer("").length == VALUE_BYTES ? 1 : 0;
                new Stat().deserialize(answer.body(), "");
                header.deserialize(answer.body(), "");
            }
            return count;
        }
    }

    @Test
    void aReplyLargerThanTheHeapIsRejectedAndOthersAreServed() throws Exception {
        Member member = testbed.ensemble(1, Map.of()).asProcesses().start().member(1);
        try (RawSession session = new RawSession(member, SESSION_MILLIS)) {
            Body large = out ->
                    new CreateRequest("/large", new byte[VALUE_BYTES], Ids.OPEN_ACL_UNSAFE, 0).serialize(out, "");
            assertThat(session.ask(OpCode.create, large).error()).isZero();

            assertThat(session.ask(OpCode.multiRead, reads(6000)).error()).isEqualTo(Code.BADARGUMENTS.intValue());

            assertThat(Parallel.map(Collections.nCopies(12, 300), asked -> values(member, asked)))
                    .containsOnly(300);
            session.ping();
        }
    }
}

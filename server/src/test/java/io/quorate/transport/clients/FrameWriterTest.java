package io.quorate.transport.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.quorate.model.ErrorCode;
import io.quorate.model.EventType;
import io.quorate.model.OpCode;
import io.quorate.model.Stat;
import io.quorate.model.Zxid;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.transport.RawClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// A frame that is written in pieces is the same, whatever else is written between them.
final class FrameWriterTest {
    private static final Stat STAT = new Stat(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11);

    private final Random random = new Random(3);
    private final FrameWriter writer = new FrameWriter();

    private ServerMessage reply(int... lengths) {
        List<Response.Result> results = new ArrayList<>();
        for (int length : lengths) {
            byte[] data = new byte[length];
            random.nextBytes(data);
            results.add(new Response.Result(OpCode.GET_DATA, ErrorCode.OK, new Response.Data(data, STAT)));
        }
        return new ServerMessage.Reply(7, new Zxid(9), ErrorCode.OK, new Response.Multi(results));
    }

    private static byte[] whole(ServerMessage message) {
        JuteWriter jute = new JuteWriter();
        ClientCodec.writeMessage(message, jute);
        return RawClient.framed(jute.toByteArray());
    }

    /// Two connections take turns, writing `pieces` pieces each.
    private void assertWritten(int pieces, ServerMessage one, ServerMessage other) {
        ServerMessage[] messages = {one, other};
        int[] offsets = {0, 0};
        boolean[] done = {false, false};
        ByteBuf[] out = {Unpooled.buffer(), Unpooled.buffer()};
        while (!done[0] || !done[1]) {
            for (int i = 0; i < 2; i++) {
                for (int piece = 0; piece < pieces && !done[i]; piece++) {
                    offsets[i] = writer.append(messages[i], offsets[i], 64 << 10, out[i]);
                    done[i] = offsets[i] == 0;
                }
            }
            if (random.nextInt(10) == 0) {
                writer.endBatch();
            }
        }
        for (int i = 0; i < 2; i++) {
            assertThat(ByteBufUtil.getBytes(out[i])).isEqualTo(whole(messages[i]));
        }
    }

    @Test
    void shortFramesAreWrittenWhole() {
        assertWritten(1, reply(), reply(10, 0, 1000));
    }

    @Test
    void theShortFramesOfATurnShareOneBuffer() {
        var notification = new ServerMessage.Notification(EventType.DELETED, "/a", new Zxid(5));
        List<ServerMessage> messages = List.of(reply(10), notification, reply(), notification, reply(5000, 1));
        writer.addShortFrame(reply(7));

        writer.beginShortFrames();
        messages.forEach(writer::addShortFrame);

        ByteBuf out = writer.shortFrames(UnpooledByteBufAllocator.DEFAULT);
        assertThat(ByteBufUtil.getBytes(out))
                .isEqualTo(RawClient.concat(
                        messages.stream().map(FrameWriterTest::whole).toArray(byte[][]::new)));
        assertThat(writer.notifiedBytes()).isEqualTo(2L * (whole(notification).length - Integer.BYTES));
        assertThat(writer.replySizes().sizes().last()).isEqualTo(whole(messages.getLast()).length - Integer.BYTES);
        out.release();
    }

    @Test
    void longFramesAreWrittenInPieces() {
        int window = FrameWindow.BYTES;
        assertWritten(1, reply(300_000, 5, 400_000), reply(window, window, 10));
        assertWritten(7, reply(3 * window, 1), reply(window - 200, window + 1, 2 * window));
        assertWritten(100, reply(new int[20_000]), reply(window / 2, window / 2, window / 2, window / 2));
    }
}

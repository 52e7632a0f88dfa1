package io.quorate.transport.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.Zxid;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.SnapshotPart;
import io.quorate.protocol.snapshot.SnapshotEncoder;
import io.quorate.runtime.disk.TreeReceiver;
import io.quorate.tree.Tree;
import io.quorate.tree.TreeBuilder;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Snapshots that are shared and resumed, without sockets.
@Timeout(60)
final class SnapshotTransferTest {
    private static final Tree TREE = QuorumPortTest.largeTree();
    private static final byte[] STREAM = stream();
    private static final int WINDOW_BYTES = 1 << 20;

    private final SharedSnapshotEncodings encodings = new SharedSnapshotEncodings(WINDOW_BYTES, 0);
    private final IncomingSnapshots incoming =
            new IncomingSnapshots(zxid -> new TreeReceiver(zxid, new TreeBuilder()), JuteReader.MAX_BUFFER_BYTES);

    @Test
    void learnersOfEqualSpeedGetTheVerySameChunks() throws IOException {
        var first = encodings.open(TREE);
        byte[] chunk = first.next();
        var second = encodings.open(TREE);
        var all = new JuteWriter();
        for (; chunk != null; chunk = first.next()) {
            assertThat(second.next()).isSameAs(chunk);
            all.writeBytes(chunk);
        }
        assertThat(second.next()).isNull();
        assertThat(all.toByteArray()).isEqualTo(STREAM);
    }

    @Test
    void aStalledLearnerBlocksNoOtherAndGetsEverything() throws IOException {
        var stalled = new SnapshotMessage(encodings, TREE, SnapshotPart.NONE);
        int had = Objects.requireNonNull(stalled.next()).length;

        assertThat(rest(new SnapshotMessage(encodings, TREE, SnapshotPart.NONE)))
                .isEqualTo(STREAM);
        assertThat(rest(stalled)).isEqualTo(Arrays.copyOfRange(STREAM, had, STREAM.length));
    }

    @Test
    void learnersThatComeAtAnyTimeAllGetEverything() throws Exception {
        var patient = new SharedSnapshotEncodings(WINDOW_BYTES, Long.MAX_VALUE);
        Callable<Boolean> learner =
                () -> Arrays.equals(rest(new SnapshotMessage(patient, TREE, SnapshotPart.NONE)), STREAM);
        try (var threads = Executors.newFixedThreadPool(4)) {
            for (var result : threads.invokeAll(Collections.nCopies(12, learner))) {
                assertThat(result.get()).isTrue();
            }
        }
    }

    @Test
    void onlyTheRestIsSentAfterAnInterruption() throws IOException {
        int chunk = SnapshotEncoder.forStream(TREE).next().length;
        for (int at : List.of(1, chunk - 1, chunk, chunk + 1, STREAM.length - 1)) {
            assertThat(rest(new SnapshotMessage(encodings, TREE, interruptAt(at))))
                    .isEqualTo(Arrays.copyOfRange(STREAM, at, STREAM.length));
        }
    }

    @Test
    void theBeginningOfAnotherStreamIsNotContinuedAndNotOfferedAgain() {
        SnapshotPart held = interruptAt(200);
        assertThatThrownBy(() -> rest(new SnapshotMessage(encodings, Tree.initial(), held)))
                .hasMessageContaining("another snapshot");

        begin(held).interrupt();
        assertThat(offered()).isEqualTo(SnapshotPart.NONE);
    }

    @Test
    void aNewSyncDiscardsTheHeldPart() {
        Zxid zxid = TREE.zxid();
        for (var other : List.of(new PeerMessage.Diff(zxid), new PeerMessage.Trunc(zxid), new PeerMessage.Snap(zxid))) {
            SnapshotPart held = interruptAt(1000);
            incoming.onLeaderMessage(other);

            assertThat(offered()).isEqualTo(SnapshotPart.NONE);
            assertThatThrownBy(() -> begin(held)).isInstanceOf(MalformedException.class);
        }
    }

    @Test
    void aDamagedStreamIsNotOffered() {
        var transfer = begin(SnapshotPart.NONE);
        transfer.feed(STREAM, 0, Integer.BYTES);
        assertThatThrownBy(() -> transfer.feed(new byte[] {-1, -1, -1, -1}, 0, Integer.BYTES))
                .isInstanceOf(MalformedException.class);
        transfer.interrupt();

        assertThat(offered()).isEqualTo(SnapshotPart.NONE);
    }

    private IncomingSnapshots.Transfer begin(SnapshotPart held) {
        return Objects.requireNonNull(incoming.onLeaderMessage(new PeerMessage.Snap(TREE.zxid(), held)));
    }

    private SnapshotPart interruptAt(int bytes) {
        var transfer = begin(SnapshotPart.NONE);
        transfer.feed(STREAM, 0, bytes);
        transfer.interrupt();
        return offered();
    }

    private SnapshotPart offered() {
        var ack = new PeerMessage.AckEpoch(Zxid.ZERO, OptionalLong.empty());
        return ((PeerMessage.AckEpoch) incoming.withReceivedPart(ack)).received();
    }

    private static byte[] rest(SnapshotMessage message) throws IOException {
        try (message) {
            var out = new JuteWriter();
            for (byte[] piece = message.next(); piece != null; piece = message.next()) {
                out.writeBytes(piece);
            }
            return out.toByteArray();
        }
    }

    private static byte[] stream() {
        var out = new JuteWriter();
        SnapshotEncoder.forStream(TREE).forEachRemaining(out::writeBytes);
        return out.toByteArray();
    }
}

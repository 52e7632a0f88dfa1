package io.quorate.benchmark.floor;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.harness.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The test's thread runs all three servers, and so decides which of them are slow.
@Timeout(60)
final class ReplicationTest {
    private final Member leader;
    private final Member quick;
    private final Member slow;

    /// Stores the text of each flush.
    private record Memory(List<String> flushes) implements Log {
        Memory() {
            this(new ArrayList<>());
        }

        @Override
        public void append(ByteBuffer bytes) {
            flushes.add(StandardCharsets.US_ASCII.decode(bytes).toString());
        }
    }

    private record Member(Role role, Memory log, Selector selector) {
        static Member of(Role role, Memory log) throws IOException {
            Selector selector = Selector.open();
            role.register(selector);
            return new Member(role, log, selector);
        }

        void write(String text) {
            role.add(ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII)), 0, text.length());
        }

        void step() throws IOException {
            selector.select(1);
            for (SelectionKey key : selector.selectedKeys()) {
                ((Peer) key.attachment()).onReady(key);
            }
            selector.selectedKeys().clear();
            role.send();
            role.flush();
        }

        boolean hasCommittedAll() {
            return role.committedBytes() == role.addedBytes();
        }

        String text() {
            return String.join("", log.flushes());
        }
    }

    ReplicationTest() throws IOException, InterruptedException {
        var anywhere = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (ServerSocketChannel listening = ServerSocketChannel.open().bind(anywhere)) {
            quick = follower((InetSocketAddress) listening.getLocalAddress());
            slow = follower((InetSocketAddress) listening.getLocalAddress());
            var log = new Memory();
            leader = Member.of(Leader.of(listening, 2, log), log);
        }
    }

    private static Member follower(InetSocketAddress leader) throws IOException, InterruptedException {
        var log = new Memory();
        return Member.of(new Follower(leader, log), log);
    }

    @AfterEach
    void close() throws IOException {
        for (Member member : List.of(leader, quick, slow)) {
            member.role().close();
            member.selector().close();
        }
    }

    private static void runUntil(BooleanSupplier condition, Member... running) throws IOException {
        long deadline = System.nanoTime() + Eventually.TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - deadline)
                    .as("time beyond the deadline")
                    .isNegative();
            for (Member member : running) {
                member.step();
            }
        }
    }

    @Test
    void aWriteWaitsForTwoOfThreeDisksAndReachesTheThird() throws IOException {
        leader.write("one");
        leader.step();
        leader.write("two");
        leader.step();
        leader.write("three");
        assertThat(leader.log().flushes()).containsExactly("one");
        assertThat(leader.role().committedBytes()).isZero();

        runUntil(leader::hasCommittedAll, leader, quick);
        assertThat(leader.log().flushes()).containsExactly("one", "twothree");
        assertThat(quick.text()).isEqualTo("onetwothree");
        assertThat(slow.text()).isEmpty();
        runUntil(() -> slow.text().equals("onetwothree"), slow);
    }

    @Test
    void aFollowerForwardsAWriteAndWaitsForItsCommit() throws IOException {
        quick.write("one");
        quick.step();
        runUntil(() -> leader.text().equals("one"), leader);
        runUntil(() -> quick.text().equals("one"), quick);
        assertThat(quick.role().committedBytes()).isZero();

        quick.write("two");
        runUntil(() -> quick.role().committedBytes() > 0, leader, quick);
        assertThat(quick.role().committedBytes()).isEqualTo(3);
        runUntil(quick::hasCommittedAll, leader, quick);
        assertThat(leader.text()).isEqualTo("onetwo");
        assertThat(leader.role().committedBytes()).isZero();
    }

    @Test
    void aFollowerWithAFullSocketDoesNotDelayTheLeader() throws IOException {
        String large = "0123456789".repeat(1_200_000);
        for (String write : List.of(large, "end")) {
            leader.write(write);
            runUntil(leader::hasCommittedAll, leader, quick);
        }
        runUntil(() -> slow.log().flushes().stream().anyMatch(flush -> flush.endsWith("end")), leader, slow);
        assertThat(slow.text().equals(large + "end"))
                .as("the slow follower has all writes")
                .isTrue();
    }
}

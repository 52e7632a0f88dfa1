package io.quorate.runtime.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.CapturedLog;
import io.quorate.harness.Eventually;
import io.quorate.model.ServerId;
import io.quorate.protocol.client.Request;
import io.quorate.replica.Status;
import io.quorate.runtime.InProcessEnsemble;
import io.quorate.runtime.InProcessEnsemble.Member;
import io.quorate.transport.RawClient;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
final class GracefulStopTest {
    private static final int WRITES_IN_FLIGHT = 20;

    @TempDir
    Path directory;

    @Test
    void stoppingLeaderHandsOverBeforeItClosesClients() throws Exception {
        try (var ensemble = new InProcessEnsemble(directory);
                RawClient leaving = ensemble.leader().connect();
                RawClient staying = ensemble.followers().getFirst().connect()) {
            Member leader = ensemble.leader();
            List<Member> others = ensemble.followers();
            long epoch = leader.server().status().epoch();

            Thread stop = Thread.ofPlatform().start(leader.server()::close);
            assertThat(leaving.socket().getInputStream().read())
                    .as("closed without a reset")
                    .isNegative();
            List<Status> atClose =
                    others.stream().map(other -> other.server().status()).toList();
            stop.join();

            assertThat(atClose).allSatisfy(status -> {
                assertThat(status.epoch()).isEqualTo(epoch + 1);
                assertThat(status.leader()).isNotNull().isNotEqualTo(new ServerId(leader.id()));
            });
            staying.send(write(1));
            assertThat(xid(staying.readFrame())).isEqualTo(1);
            assertThat(others.getFirst().metric("held_connections_kept")).isEqualTo(1);
            assertThat(others.getFirst().metric("cnt_client_hold_time")).isEqualTo(1);
        }
    }

    @Test
    void stoppingServerAnswersEveryWriteThatTakesEffect() throws Exception {
        try (var ensemble = new InProcessEnsemble(directory);
                RawClient client = ensemble.leader().connect()) {
            Member leader = ensemble.leader();
            Member other = ensemble.followers().getFirst();
            FutureTask<Integer> answered = new FutureTask<>(() -> writeUntilClosed(client));
            Thread.ofPlatform().start(answered);
            Eventually.holds("writes flow", () -> other.server().status().zxid().counter() > WRITES_IN_FLIGHT);

            leader.server().close();

            try (RawClient checker = other.connect()) {
                checker.send(write(1));
                ByteBuffer reply = ByteBuffer.wrap(checker.readFrame());
                // The reply's header has 16 bytes, and the stat has four longs before the version.
                assertThat(reply.getInt(16 + 4 * Long.BYTES)).isEqualTo(answered.get() + 1);
            }
        }
    }

    /// Returns the number of replies.
    private static int writeUntilClosed(RawClient client) throws IOException {
        for (int xid = 1; xid <= WRITES_IN_FLIGHT; xid++) {
            client.send(write(xid));
        }
        int replies = 0;
        try {
            while (true) {
                assertThat(xid(client.readFrame())).isEqualTo(replies + 1);
                replies++;
                client.send(write(replies + WRITES_IN_FLIGHT));
            }
        } catch (IOException _) {
            return replies;
        }
    }

    @Test
    void serversWithoutAQuorumDoNotWait() throws Exception {
        try (var ensemble = new InProcessEnsemble(directory);
                RawClient client = ensemble.followers().getLast().connect()) {
            Member leader = ensemble.leader();
            Member last = ensemble.followers().getLast();
            long epoch = leader.server().status().epoch();
            ensemble.followers().getFirst().server().close();
            Eventually.holds(
                    "the leader has lost a follower",
                    () -> leader.server().status().inSync().size() == 2);
            assertThat(CapturedLog.of(GracefulStop.class, leader.server()::close))
                    .isEmpty();

            Eventually.holds("clients are held", () -> last.server().status().holding());
            client.send(write(1));
            Eventually.holds("the write is held", () -> last.metric("outstanding_requests") == 1);
            assertThat(last.server().status().epoch()).as("no handover").isEqualTo(epoch);
            assertThat(last.metric("holding_clients")).isEqualTo(1);
            assertThat(last.http("GET /health"))
                    .startsWith("HTTP/1.1 503")
                    .contains("\"holding_clients\" : true", "their requests are held");
            assertThat(last.http("GET /can-stop"))
                    .startsWith("HTTP/1.1 503")
                    .contains("\"can_stop\" : null", "has no leader", "quorate status --can-stop " + last.id());
            assertThat(CapturedLog.of(GracefulStop.class, last.server()::close)).isEmpty();
        }
    }

    @Test
    void allServersStopTogetherWithoutATimeout() throws Exception {
        try (var ensemble = new InProcessEnsemble(directory)) {
            List<Member> followers = ensemble.followers();
            List<Member> all = List.of(ensemble.leader(), followers.getFirst(), followers.getLast());
            assertThat(CapturedLog.of(GracefulStop.class, () -> stopTogether(all)))
                    .isEmpty();
        }
    }

    @Test
    @Tag("long")
    void dataSurvivesIfEachServerIsEmptiedAsSoonAsTheLastHasStarted() throws Exception {
        try (var ensemble = new InProcessEnsemble(directory)) {
            List<Member> all = List.of(
                    ensemble.followers().getFirst(),
                    ensemble.leader(),
                    ensemble.followers().getLast());
            assertThat(versionAfterWrite(all.getFirst())).isEqualTo(1);
            for (Member member : all) {
                member.restartEmpty();
            }
            Eventually.holds(
                    "all serve",
                    () -> all.stream()
                            .allMatch(member -> member.server().status().serving()));
            assertThat(versionAfterWrite(all.getFirst())).isEqualTo(2);
        }
    }

    private static int versionAfterWrite(Member member) throws IOException {
        try (RawClient client = member.connect()) {
            client.send(write(1));
            return ByteBuffer.wrap(client.readFrame()).getInt(16 + 4 * Long.BYTES);
        }
    }

    private static void stopTogether(List<Member> members) {
        List<Thread> threads = members.stream()
                .map(member -> Thread.ofPlatform().start(member.server()::close))
                .toList();
        Eventually.holds("all have stopped", () -> threads.stream().noneMatch(Thread::isAlive));
    }

    private static byte[] write(int xid) {
        return RawClient.request(xid, new Request.SetData("/", new byte[1], -1));
    }

    private static int xid(byte[] reply) {
        return ByteBuffer.wrap(reply).getInt();
    }
}

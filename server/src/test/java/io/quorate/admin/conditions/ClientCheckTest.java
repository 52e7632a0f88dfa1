package io.quorate.admin.conditions;

import static io.quorate.admin.conditions.EnsembleCheckTest.sentences;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.transport.clients.statistics.Connections;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjLongConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// The amounts are by client; client `i` has the session `i + 1`.
final class ClientCheckTest {
    private long[] received = {};
    private long[] watches = {};
    private long[] ephemerals = {};
    private int listings;

    private final ClientCheck check = new ClientCheck(
            new ClientCheck.Clients() {
                @Override
                public long requests() {
                    return LongStream.of(received).sum();
                }

                @Override
                public List<Connections.Row> connections() {
                    listings++;
                    return IntStream.range(0, received.length)
                            .mapToObj(client -> row(client, received[client]))
                            .toList();
                }

                @Override
                public void watches(int minTotal, ObjLongConsumer<SessionId> visitor) {
                    visit(watches, visitor);
                }

                @Override
                public void ephemerals(int minTotal, ObjLongConsumer<SessionId> visitor) {
                    visit(ephemerals, visitor);
                }
            },
            0);

    private static void visit(long[] amounts, ObjLongConsumer<SessionId> visitor) {
        IntStream.range(0, amounts.length)
                .forEach(client -> visitor.accept(new SessionId(client + 1), amounts[client]));
    }

    private static Connections.Row row(int client, long received) {
        InetSocketAddress remote = InetSocketAddress.createUnresolved("app" + client, 1);
        var latency = new Connections.Latency(0, 0, 0);
        return new Connections.Row(
                remote,
                new SessionId(client + 1),
                0,
                true,
                0,
                received,
                0,
                0,
                0,
                null,
                0,
                Zxid.ZERO,
                0,
                0,
                latency,
                false);
    }

    private List<String> at(long seconds, long... receivedSoFar) {
        received = receivedSoFar;
        check.sample(TimeUnit.SECONDS.toNanos(seconds));
        return sentences(check.evaluate());
    }

    @Test
    void aQuietServerDoesNotListItsClients() {
        assertThat(at(5, 4_000, 10)).isEmpty();
        assertThat(at(10, 8_000, 20)).isEmpty();
        assertThat(listings).isZero();
    }

    @Test
    void theRecentRateCountsAndNotTheTotal() {
        assertThat(at(5, 1_000_000, 0)).isEmpty();
        assertThat(at(10, 1_001_000, 9_000))
                .containsExactly("client_load: Of this server's 2,000 requests per second, 90 % come from one client."
                        + " Sessions: 0x2 (app1).");
        assertThat(at(15, 1_011_000, 20_000)).as("two alike").isEmpty();
    }

    @Test
    void twoAmongManyDominateTogether() {
        watches = new long[] {500, 500, 9_000, 500, 500, 500, 500, 7_000, 500, 500};
        assertThat(at(5))
                .containsExactly("client_watches: Of this server's 20,000 watches, 80 % belong to 2 clients."
                        + " Sessions: 0x3, 0x8.");
    }

    @Test
    void smallAmountsAndEqualSharesAreNoCondition() {
        ephemerals = new long[] {999, 1};
        watches = new long[] {20_000, 20_000, 20_000};
        assertThat(at(5, 0)).isEmpty();
        ephemerals = new long[] {1_000, 1};
        assertThat(at(10)).as("the client is connected to another server").isEmpty();
        assertThat(at(15, 0)).singleElement().asString().startsWith("client_ephemerals: Of the ensemble's 1,001 ");
    }
}

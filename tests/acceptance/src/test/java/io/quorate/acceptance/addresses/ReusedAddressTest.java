package io.quorate.acceptance.addresses;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The address of a server that is gone can pass to a server of another ensemble.
@Tag("long")
final class ReusedAddressTest extends OnTestbed {
    /// More than two of the longest pauses between dials.
    private static final int SILENCE_MILLIS = 7_000;

    @Test
    void anEnsembleWithALeaderDoesNotDialAServerThatIsGone() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, Map.of()).startLedBy(3);
        Member gone = ensemble.member(2);
        List<Member> others = List.of(ensemble.member(1), ensemble.member(3));
        // On a slow machine they have missed it before, while it started.
        others.forEach(member -> Eventually.holds("no voter is missing", () -> !missesVoter(member)));
        gone.kill();
        others.forEach(member -> Eventually.holds("a voter is missing", () -> missesVoter(member)));

        try (var successor = new ServerSocket(gone.electionPort(), 1, InetAddress.getLoopbackAddress())) {
            successor.setSoTimeout(SILENCE_MILLIS);
            StockClient.createThrough(ensemble.leader(), "/changes-the-marks");
            assertThatExceptionOfType(SocketTimeoutException.class).isThrownBy(successor::accept);
        }

        gone.start();
        ensemble.awaitServing();
    }

    private static boolean missesVoter(Member member) throws IOException {
        String log = member.logAfter(0);
        return log.lastIndexOf("voter_missing has begun") > log.lastIndexOf("voter_missing has ended");
    }
}

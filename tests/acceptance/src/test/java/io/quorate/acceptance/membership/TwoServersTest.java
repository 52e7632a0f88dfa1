package io.quorate.acceptance.membership;

import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Eventually;
import io.quorate.harness.Mode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Two servers, and an oracle file that tells each whether it may continue alone.
final class TwoServersTest extends OnTestbed {
    @ParameterizedTest
    @EnumSource(names = {"QUORATE", "APACHE"})
    void oneGoesOnAloneIfItsOracleAllows(Flavor leaving) throws Exception {
        Ensemble ensemble = testbed.ensemble(List.of(leaving, QUORATE), Map.of("syncLimit", "2"));
        for (Member member : ensemble.members()) {
            setOracle(member, "0");
            member.configure("oraclePath=" + oracle(member));
        }
        Member first = ensemble.member(1);
        Member second = ensemble.member(2);
        setOracle(second, "1");
        ensemble.start();
        StockClient.createThrough(second, "/both");

        first.kill();
        StockClient.createThrough(second, "/alone");
        first.start();
        ensemble.awaitServing();
        assertThat(ensemble.leader())
                .as("the leader after server 1 has returned")
                .isEqualTo(second);
        assertThat(first.ask("srvr")).contains("Mode: follower");

        setOracle(second, "0");
        first.kill();
        Eventually.holds("server 2 stops serving", () -> second.mode().isEmpty());
        setOracle(second, "1");
        second.awaitMode(Mode.LEADER);
        StockClient.createThrough(second, "/alone-again");
        first.start();
        ensemble.awaitServing();
    }

    private static Path oracle(Member member) {
        return member.directory().resolve("oracle");
    }

    private static void setOracle(Member to, String word) throws IOException {
        Path written = Files.writeString(to.directory().resolve("oracle.new"), word);
        Path _ = Files.move(written, oracle(to), StandardCopyOption.REPLACE_EXISTING);
    }
}

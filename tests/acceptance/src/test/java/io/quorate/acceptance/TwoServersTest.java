package io.quorate.acceptance;

import static io.quorate.acceptance.harness.Flavor.APACHE;
import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.harness.Eventually;
import io.quorate.harness.Mode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Two servers, and an oracle file that tells each whether it may continue alone.
final class TwoServersTest {
    @RegisterExtension
    final Testbed testbed = new Testbed();

    @Test
    void oneGoesOnIfItMay() throws Exception {
        goOnAlone(List.of(QUORATE, QUORATE));
    }

    @Test
    void oneGoesOnWithoutAnApacheServerWhichThenFollows() throws Exception {
        goOnAlone(List.of(APACHE, QUORATE));
    }

    private void goOnAlone(List<Flavor> flavors) throws Exception {
        Ensemble ensemble = testbed.ensemble(flavors, Map.of("syncLimit", "6"));
        for (Member member : ensemble.members()) {
            setOracle(member, "0");
            member.configure("oraclePath=" + oracle(member));
        }
        Member first = ensemble.member(1);
        Member second = ensemble.member(2);
        setOracle(second, "1");
        ensemble.start();
        write(second, "/both");

        first.kill();
        write(second, "/alone");
        first.start();
        ensemble.awaitServing();
        assertThat(ensemble.leader()).as("who comes back follows").isEqualTo(second);
        assertThat(first.ask("srvr")).contains("Mode: follower");

        setOracle(second, "0");
        first.kill();
        Eventually.holds("it may not go on", () -> second.mode().isEmpty());
        setOracle(second, "1");
        Eventually.holds("now it may", () -> second.mode().equals(Optional.of(Mode.LEADER)));
        write(second, "/alone-again");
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

    private static void write(Member at, String path) throws Exception {
        try (StockClient client = StockClient.connect(at.address(), 30_000)) {
            client.awaitConnected();
            String _ = client.zk().create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
    }
}

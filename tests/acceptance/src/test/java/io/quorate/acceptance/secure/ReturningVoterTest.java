package io.quorate.acceptance.secure;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.released.ReleaseBuild;
import io.quorate.harness.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The way back under TLS 1.3. Serving voters stop dialing an absent voter, so its return depends on its hello.
@Tag("long")
final class ReturningVoterTest extends OnTestbed {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theVoterWithTheSmallestIdReturnsWithOtherSoftware(boolean isZooKeeper) throws Exception {
        Path lastRelease = ReleaseBuild.last().home();
        Ensemble ensemble = QuorumTls.configureWithHosts(
                testbed.ensemble(
                        new Ensemble.Plan(Collections.nCopies(3, Flavor.QUORATE), 3, Set.of()),
                        Map.of(
                                "sslQuorum",
                                "true",
                                "ssl.quorum.protocol",
                                "TLSv1.3",
                                "ssl.quorum.enabledProtocols",
                                "TLSv1.3")),
                Member::host);
        ensemble.members().forEach(Member::start);
        ensemble.awaitServing();
        Member first = ensemble.member(1);
        first.stop();
        ensemble.awaitServing();
        Eventually.stays(
                "the others serve while their last dials fail",
                Duration.ofSeconds(15),
                () -> ensemble.member(2).mode().isPresent());

        if (isZooKeeper) {
            first.start(Flavor.APACHE);
        } else {
            first.startFrom(lastRelease);
        }
        first.awaitServing();

        assertThat(first.ask("srvr")).contains("Mode: follower");
    }
}

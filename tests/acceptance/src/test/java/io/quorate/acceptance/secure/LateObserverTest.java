package io.quorate.acceptance.secure;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.OnTestbed;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An observer with a lower id than the voters sends only a hello, after which they dial back.
@Tag("long")
final class LateObserverTest extends OnTestbed {
    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void itJoinsVotersThatAlreadyServe(String protocol) throws Exception {
        Ensemble ensemble = QuorumTls.configure(testbed.ensemble(
                new Ensemble.Plan(Collections.nCopies(3, Flavor.QUORATE), 3, Set.of(1)),
                Map.of("sslQuorum", "true", "ssl.quorum.enabledProtocols", protocol)));
        ensemble.member(2).start();
        ensemble.member(3).start();
        ensemble.awaitServing();

        ensemble.member(1).start();
        ensemble.awaitServing();

        assertThat(ensemble.member(1).ask("srvr")).contains("Mode: observer");
    }
}

package io.quorate.acceptance.frames;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.RawSession;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// A standalone ZooKeeper and a standalone Quorate get the same bytes, on a new connection for each case. An
/// existing session must be served throughout.
final class FramesTest extends OnTestbed {
    private static final int SESSION_MILLIS = 60_000;

    @Test
    void invalidFramesAreHandledAsInZooKeeper() throws Exception {
        Member apache = testbed.standalone(Flavor.APACHE, Map.of());
        Member ours = testbed.standalone(Flavor.underTest(), Map.of());
        List<String> differences = new ArrayList<>();
        try (RawSession theirBystander = new RawSession(apache, SESSION_MILLIS);
                RawSession bystander = new RawSession(ours, SESSION_MILLIS)) {
            for (FrameCase frames : FrameCases.all()) {
                String theirs = Probe.outcome(frames, apache);
                String outcome = Probe.outcome(frames, ours);
                String pair = "%s\n    Apache's: %s\n    ours:     %s".formatted(frames.name(), theirs, outcome);
                if (theirs.equals(outcome)) {
                    if (IntendedDifferences.expects(frames) && ours.flavor() != Flavor.APACHE) {
                        differences.add(pair + "\n    a difference was expected here");
                    }
                } else if (!IntendedDifferences.explain(frames, theirs, outcome)) {
                    differences.add(pair);
                }
                theirBystander.ping();
                bystander.ping();
            }
        }
        assertThat(differences).as(String.join("\n", differences)).isEmpty();
        assertThat(ours.ask("mntr"))
                .contains("zk_connections_closed_frame_length\t", "zk_connections_closed_bad_handshake\t")
                .doesNotContain(
                        "zk_connections_closed_frame_length\t0",
                        "zk_connections_closed_bad_handshake\t0",
                        "zk_connections_closed_bad_request\t0",
                        "zk_connections_closed_unknown_operation\t0",
                        "zk_connections_closed_auth_failed\t0",
                        "zk_connections_closed_client_ahead\t0",
                        "zk_connections_closed_session_refused\t0");
        assertThat(ours.logLines()).noneMatch(line -> line.contains("ERROR") || line.contains("Exception"));
    }
}

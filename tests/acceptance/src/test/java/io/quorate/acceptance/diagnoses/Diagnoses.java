package io.quorate.acceptance.diagnoses;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.admin.conditions.ConditionKind;
import io.quorate.harness.Command;
import io.quorate.harness.Eventually;
import java.util.List;
import java.util.stream.Stream;

/// The commands with which an operator checks an ensemble.
///
/// @param servers the client addresses of all members
/// @param options for each command
public record Diagnoses(Testbed testbed, String servers, List<Object> options) {
    private static final List<String> CONDITIONS =
            Stream.of(ConditionKind.values()).map(ConditionKind::id).toList();

    public Diagnoses(Testbed testbed, Ensemble ensemble) {
        this(testbed, ensemble.connectString(), List.of());
    }

    Command.Outcome run(Object... command) {
        return testbed.quorate(List.of(command), "--server", servers, options);
    }

    /// Returns the output of a command that must succeed without a warning or a condition.
    private String quietly(Object... command) {
        Command.Outcome outcome = run(command);
        assertThat(outcome.succeeded()).doesNotContain(CONDITIONS);
        assertThat(outcome.err()).isEmpty();
        return outcome.out();
    }

    void awaitInSync() {
        Eventually.passes(
                "all servers are in sync",
                () -> assertThat(quietly("status", "--all")).contains("LEADING"));
    }

    /// The commands that give whole answers for ZooKeeper's servers, too.
    void assertRoles() {
        assertThat(quietly("status", "--all")).containsOnlyOnce("LEADING").doesNotContain("LOOKING");
        assertThat(quietly("leader")).containsPattern("Server \\d .* is the leader");
        assertThat(quietly("status", "--can-stop", 1)).startsWith("Yes");
    }

    public void assertSilence() {
        assertRoles();
        assertThat(quietly("doctor")).contains("Nothing is wrong");
        assertThat(quietly("top", "--count", 1)).contains("leader").doesNotContain("serves no");
        assertThat(quietly("clients")).contains("No rules are in force.");
    }
}

package io.quorate.acceptance.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Member;
import io.quorate.harness.Command;
import io.quorate.harness.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// The blocks of commands under one heading of the page. A test types all of them, in their order.
final class Runbook {
    /// Commands in a numbered step are indented by seven blanks.
    private static final Pattern BLOCK = Pattern.compile("(?m)(^ {7}\\S.*\n)+");

    private final Machines machines;
    private final Deque<String> blocks = new ArrayDeque<>();
    private UnaryOperator<String> examples = UnaryOperator.identity();

    Runbook(String heading, Machines machines) throws IOException {
        this("docs/troubleshooting.md", heading, machines);
    }

    Runbook(String file, String heading, Machines machines) throws IOException {
        this.machines = machines;
        String page = Files.readString(Archive.CHECKOUT.resolve(file));
        String[] parts = page.split("\n## " + heading + "\n", -1);
        assertThat(parts).as("the heading '%s'", heading).hasSize(2);
        BLOCK.matcher(parts[1].split("\n## ", -1)[0])
                .results()
                .map(MatchResult::group)
                .forEach(blocks::add);
    }

    /// Types `value` from now on where the page has an example.
    void replace(String example, String value) {
        examples = block -> block.replace(example, value);
    }

    /// Types the next block, whose commands must succeed.
    ///
    /// @return their output
    String typeOn(Member member) {
        return typeOn(List.of(member));
    }

    String typeOn(List<Member> members) {
        String block = next();
        var printed = new StringBuilder();
        members.forEach(member -> printed.append(command(member, block).run().succeeded()));
        return printed.toString();
    }

    void typeOnEach(List<Member> members, Runnable afterEach) {
        String block = next();
        for (Member member : members) {
            String _ = command(member, block).run().succeeded();
            afterEach.run();
        }
    }

    /// Types the next block and answers its question.
    String typeOn(Member member, String answer) {
        return command(member, next()).withInput(answer).run().succeeded();
    }

    /// Types the next block, which reports a problem with its exit code.
    String typeFailingOn(Member member) {
        Command.Outcome outcome = command(member, next()).run();
        assertThat(outcome.exitCode()).as("%s", outcome).isEqualTo(1);
        return outcome.out() + outcome.err();
    }

    /// Types the last block, which shows that the runbook has worked, until it succeeds.
    String confirmOn(Member member) {
        Command command = command(member, next());
        assertThat(blocks).as("commands that were not typed").isEmpty();
        var printed = new StringBuilder();
        Eventually.passes(
                command + " succeeds", () -> printed.append(command.run().succeeded()));
        return printed.toString();
    }

    /// Leaves out an alternative that another test types.
    void skip() {
        String _ = next();
    }

    private String next() {
        return examples.apply(blocks.remove());
    }

    private Command command(Member member, String block) {
        return machines.command(member, "set -e\n" + block);
    }
}

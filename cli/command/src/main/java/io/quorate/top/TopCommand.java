package io.quorate.top;

import io.quorate.client.ServerAddress;
import io.quorate.command.ClientOption;
import io.quorate.command.ServerOption;
import io.quorate.command.Subcommand;
import io.quorate.command.TerminalWriter;
import io.quorate.conditions.ConditionQuery;
import io.quorate.probe.Probe;
import io.quorate.probe.RunningServer;
import io.quorate.shell.format.TimeText;
import java.io.IOException;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Shows the activity of a running ensemble: at a terminal until the user quits, otherwise as plain lines.
@Command(
        name = "top",
        description = {
            "Shows the activity of a running ensemble: roles, requests, latencies and lag of each server, its clients and"
                    + " sessions, and the busiest paths. Press ? for the keys.",
            "With --count, or if the output is not a terminal, it prints samples as plain lines, the first after a second.",
            "The servers must allow mntr for most numbers; hotp for paths; stat for clients; cons, dump, wchc and"
                    + " envi for details (4lw.commands.whitelist)."
        })
public final class TopCommand extends Subcommand {
    @Mixin
    private ServerOption servers = new ServerOption();

    @Mixin
    private ClientOption client = new ClientOption();

    @Option(
            names = {"--delay", "-d"},
            paramLabel = "SECONDS",
            defaultValue = "2",
            description = "Time between two samples (default: ${DEFAULT-VALUE}).")
    private int delaySeconds;

    @Option(
            names = {"--count", "-n"},
            paramLabel = "N",
            defaultValue = "0",
            description = "Number of samples; 0 for no limit (default).")
    private int count;

    @Override
    protected int run() throws InterruptedException {
        blameArguments(true);
        List<ServerAddress> addresses = servers.addresses();
        Probe probe = client.read().probe();
        int delay = Math.max(1, delaySeconds);
        if (count <= 0 && TerminalWriter.isTerminal() && Boolean.getBoolean("quorate.keyboard")) {
            try {
                new LiveTop().run(addresses, probe, delay);
                return 0;
            } catch (IOException ignored) {
                // Such as TERM=dumb: plain lines can be read anywhere.
            }
        }
        printSamples(addresses, probe, delay);
        return 0;
    }

    private void printSamples(List<ServerAddress> addresses, Probe probe, int delay) throws InterruptedException {
        ConditionQuery conditions = new ConditionQuery();
        // A rate needs two samples, so the first is not printed.
        EnsembleSample before = sample(addresses, probe, conditions);
        for (int i = 1; count <= 0 || i <= count; i++) {
            EnsembleSample now = before;
            if (i > 1 || before.servers().stream().anyMatch(RunningServer::isServing)) {
                TimeUnit.SECONDS.sleep(i == 1 ? 1 : delay);
                now = sample(addresses, probe, conditions);
            }
            print(now, before);
            before = now;
        }
    }

    private static EnsembleSample sample(List<ServerAddress> addresses, Probe probe, ConditionQuery conditions)
            throws InterruptedException {
        List<RunningServer> replies = RunningServer.ask(addresses, probe);
        return new EnsembleSample(
                System.nanoTime(),
                replies.stream().map(reply -> conditions.ask(reply, probe)).toList());
    }

    private void print(EnsembleSample now, EnsembleSample before) {
        say(TimeText.of(LocalTime.now(ZoneId.systemDefault())));
        now.lines(before).forEach(this::say);
        now.pathLines().forEach(this::say);
        RunningServer.obstacles(now.servers()).forEach(this::say);
        SharedCondition.of(now.servers()).forEach(condition -> say(condition.line()));
        say("");
    }
}

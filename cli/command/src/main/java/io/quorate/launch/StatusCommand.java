package io.quorate.launch;

import io.quorate.admin.conditions.ConditionKind;
import io.quorate.command.CommandException;
import io.quorate.command.PrintableText;
import io.quorate.command.Sentences;
import io.quorate.command.Subcommand;
import io.quorate.ensemble.MemberSearch;
import io.quorate.ensemble.ServerName;
import io.quorate.ensemble.ServerSessions;
import io.quorate.ensemble.StopCheck;
import io.quorate.installation.EnsembleOptions;
import io.quorate.installation.EnsembleTarget;
import io.quorate.model.Zxid;
import io.quorate.probe.RunningServer;
import io.quorate.runtime.failover.StopVerdict;
import io.quorate.survey.Part;
import io.quorate.survey.ReportedConditions;
import io.quorate.survey.Survey;
import io.quorate.survey.SurveyedServer;
import io.quorate.survey.Surveyor;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Shows any running ensemble, Quorate's or Apache's, by sending each server `srvr`.
@Command(
        name = "status",
        description = {
            "Shows the servers of a running ensemble.",
            "Exit code 0: one of them is the leader or standalone; with --all, also each of them serves clients,"
                    + " none is behind, and no other voter is missing; with --can-stop, that server can stop."
                    + " 1: not so, or unknown. 2: invalid arguments."
        })
public final class StatusCommand extends Subcommand {
    private static final int WIDTH = 200;

    /// Under load, servers are always a few txns apart. One that has not caught up by then is behind.
    private static final int CATCH_UP_ROUNDS = 10;

    private static final long ROUND_MILLIS = 300;

    @Mixin
    private EnsembleOptions ensemble = new EnsembleOptions();

    @Option(
            names = "--all",
            description = "Return 1 also if a server does not serve clients, or is behind, or if any voter is missing.")
    private boolean all;

    @Option(names = "--json", description = "Print each named server, or the answer, as a JSON object on one line.")
    private boolean json;

    @Option(
            names = "--can-stop",
            paramLabel = "SERVER",
            description = "Say instead whether the ensemble keeps its quorum if this server stops now. SERVER is its"
                    + " id, or the host:port of its client port. Opens a short session with each server.")
    private @Nullable String stopping;

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description = "With --can-stop: ask again for this long, while the answer can still become yes.")
    private @Nullable Integer waitSeconds;

    /// The command, if its arguments are so plain that it needs no parser.
    public static Optional<StatusCommand> ofPlain(List<String> arguments) {
        return EnsembleOptions.ofPlain(arguments).map(options -> {
            StatusCommand command = new StatusCommand();
            command.ensemble = options;
            return command;
        });
    }

    @Override
    protected int run() throws InterruptedException {
        blameArguments(true);
        if (stopping != null) {
            return canStop(ServerName.parse(stopping));
        }
        if (waitSeconds != null) {
            throw new CommandException("--wait needs --can-stop SERVER.");
        }
        EnsembleTarget target = ensemble.target();
        var surveyor = new Surveyor(target.client().probe());
        Survey found = MemberSearch.byWords(target);
        print(found);
        RunningServer.obstacles(found.replies()).forEach(this::warn);

        List<RunningServer> replies = found.withinReach().replies();
        // A member that the user has not named may lead behind a firewall.
        boolean hasHiddenLeader = replies.size() < found.servers().size()
                && replies.stream().allMatch(server -> server.is("follower") || server.is("observer"));
        boolean decided = hasHiddenLeader || replies.stream().anyMatch(RunningServer::ordersWrites);
        if (!json) {
            printAdvice(replies, decided);
        }
        List<SurveyedServer> unconfirmed = all ? MemberSearch.unconfirmedVoters(found, surveyor) : List.of();
        if (decided && !unconfirmed.isEmpty()) {
            return fail(
                    1,
                    "These voters do not reply, and no leader confirms them: "
                            + Sentences.list(unconfirmed.stream().map(SurveyedServer::address)) + ".");
        }
        return decided && (!all || areSynchronized(found.withinReach(), surveyor)) ? 0 : 1;
    }

    /// Why no leader is shown, and what the servers without one wait for.
    private void printAdvice(List<RunningServer> replies, boolean hasLeader) {
        if (!hasLeader && replies.stream().anyMatch(server -> server.is("follower") || server.is("observer"))) {
            warn("The leader is not among the servers that replied. Check that --server names all servers.");
        }
        replies.stream()
                .filter(server -> !hasLeader || server.isLooking())
                .flatMap(server -> ReportedConditions.of(server).stream())
                .filter(condition -> hasLeader
                        ? condition.is(ConditionKind.REJOINING) || condition.is(ConditionKind.REJOINING_WITHOUT_QUORUM)
                        : condition.is(ConditionKind.NOT_SERVING))
                .map(condition -> PrintableText.of(condition.advice().toString()))
                .distinct()
                .forEach(this::warn);
    }

    private int canStop(ServerName name) throws InterruptedException {
        int seconds = waitSeconds == null ? 0 : waitSeconds;
        if (all) {
            throw new CommandException("Use either --all or --can-stop.");
        }
        if (seconds < 0) {
            throw new CommandException("--wait is " + seconds + "; expected 0 or more seconds.");
        }
        EnsembleTarget target = ensemble.target();
        StopCheck check = StopCheck.await(
                MemberSearch.entryPoints(target),
                name,
                new ServerSessions(target),
                Duration.ofSeconds(seconds),
                first -> warn(first.sentence() + " Waiting up to " + seconds + " s."));
        say(json ? StatusJson.line(check) : check.sentence());
        return check.answer() == StopVerdict.Answer.YES ? 0 : 1;
    }

    private void print(Survey found) {
        if (json) {
            StatusJson.lines(found).forEach(this::say);
            return;
        }
        List<ServerTable.Row> rows = found.servers().stream()
                .map(one -> new ServerTable.Row(
                        "",
                        one.replies().name(),
                        ServerStatus.of(one.replies()),
                        Objects.toString(one.id(), ""),
                        found.isOutside(one)
                                ? "(removed, or not added yet)"
                                : found.hostOf(one.id()).orElse("")))
                .toList();
        new ServerTable(WIDTH, false).lines(rows).forEach(this::say);
        if (!found.notFound().isEmpty()) {
            out().flush();
            warn("No client port is known for " + Sentences.servers(found.notFound())
                    + ". Name all servers in --server.");
        }
    }

    /// Whether all servers serve, and soon reach the highest zxid of the first sample, and the leader has all voters.
    private boolean areSynchronized(Survey first, Surveyor surveyor) throws InterruptedException {
        List<RunningServer> replies = first.replies();
        Zxid wanted = RunningServer.highestZxid(replies);
        for (int round = 1; ; round++) {
            String missing =
                    names(replies, status -> !status.state().serving() && status.state() != ServerStatus.State.REFUSED);
            String behind = names(
                    replies,
                    status -> status.zxid()
                            .filter(zxid -> RunningServer.isBehind(zxid, wanted))
                            .isPresent());
            if (!missing.isEmpty()) {
                warn("Not serving: " + missing);
                return false;
            }
            if (replies.stream().anyMatch(RunningServer::refuses)) {
                return false;
            }
            Optional<String> problem = behind.isEmpty()
                    ? replies.stream()
                            .filter(server -> server.is("leader"))
                            .findFirst()
                            .flatMap(leader -> missingVoters(leader, surveyor))
                    : Optional.of("Behind: " + behind);
            if (problem.isEmpty()) {
                return true;
            }
            if (round == CATCH_UP_ROUNDS) {
                warn(problem.get());
                return false;
            }
            TimeUnit.MILLISECONDS.sleep(ROUND_MILLIS);
            replies = surveyor.take(first.addresses()).replies();
        }
    }

    /// Asks the leader, as `--server` may omit voters, and their client ports may be unknown or out of reach.
    private static Optional<String> missingVoters(RunningServer leader, Surveyor surveyor) {
        List<String> ids = ReportedConditions.votersOutOfSync(surveyor.add(leader, Part.CONDITIONS));
        if (!ids.isEmpty()) {
            return Optional.of("Voters that are not in sync with the leader: " + String.join(", ", ids));
        }
        // ZooKeeper reports only a number.
        RunningServer counts = surveyor.add(leader, Part.CONFIGURATION, Part.METRICS);
        long inSync = 1 + (long) counts.metric("synced_followers").orElse(Integer.MAX_VALUE);
        return inSync < counts.voters()
                ? Optional.of("Only " + inSync + " of " + counts.voters() + " voters are in sync.")
                : Optional.empty();
    }

    private static String names(List<RunningServer> replies, Predicate<ServerStatus> condition) {
        return RunningServer.names(replies, server -> condition.test(ServerStatus.of(server)));
    }
}

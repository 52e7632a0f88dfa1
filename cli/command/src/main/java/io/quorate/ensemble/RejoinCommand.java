package io.quorate.ensemble;

import io.quorate.admin.RejoinWord.Reply;
import io.quorate.admin.RejoinWord.State;
import io.quorate.admin.conditions.ConditionKind;
import io.quorate.command.CommandException;
import io.quorate.command.Credentials;
import io.quorate.command.PrintableText;
import io.quorate.command.Sentences;
import io.quorate.command.ServerLogging;
import io.quorate.command.Subcommand;
import io.quorate.installation.ConfiguredServer;
import io.quorate.installation.EnsembleOptions;
import io.quorate.installation.EnsembleTarget;
import io.quorate.installation.LocalConfigs;
import io.quorate.model.ServerId;
import io.quorate.probe.Probe;
import io.quorate.probe.RunningServer;
import io.quorate.recover.RecoveryUndo;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.survey.MemberLines;
import io.quorate.survey.Part;
import io.quorate.survey.ReportedConditions;
import io.quorate.survey.Survey;
import io.quorate.survey.SurveyedServer;
import io.quorate.survey.Surveyor;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Ends the wait of servers whose history differs from the one to keep.
@Command(
        name = "rejoin",
        description = {
            "Tells servers that wait with another history to set their files aside, and take the ensemble's data.",
            "Run it on that server's machine as its user, on any server's machine with quorum.auth.secretPath, or anywhere"
                    + " as the super user. On a stopped server, it undoes a recovery that has never served.",
            "Exit code 0: the servers serve, or the recovery is undone. 1: refused, or they still wait. 2: invalid"
                    + " arguments."
        })
public final class RejoinCommand extends Subcommand {
    private static final Duration PAUSE = Duration.ofMillis(200);

    /// Servers ask each other every 2 s while they wait. What a server reports for this long does not end by itself.
    private static final Duration SETTLED_AFTER = Duration.ofSeconds(6);

    @Parameters(arity = "1..*", paramLabel = "ID", description = "The servers that give up their data.")
    private List<Long> ids = List.of();

    @Mixin
    private EnsembleOptions ensemble = new EnsembleOptions();

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description = "How long to wait until the servers serve (default: 60). With 0, do not wait.")
    private int waitSeconds = 60;

    @Option(
            names = {"--yes", "-y"},
            description = "Do not ask.")
    private boolean yes;

    @Override
    protected int run() throws IOException, InterruptedException {
        ServerLogging.turnOff();
        if (waitSeconds < 0) {
            throw new CommandException("--wait is " + waitSeconds + "; expected 0 or more seconds.", INVALID);
        }
        List<ServerId> servers =
                ids.stream().distinct().sorted().map(ServerId::new).toList();
        blameArguments(true);
        EnsembleTarget target = ensemble.target();
        Optional<ConfiguredServer> configured = target.configured();
        blameArguments(false);
        Optional<RecoveryUndo> undo = configured.flatMap(server -> RecoveryUndo.of(server, servers));
        return undo.isPresent() ? undo(undo.get()) : rejoin(target, servers);
    }

    private int undo(RecoveryUndo undo) throws IOException {
        undo.plan().forEach(this::say);
        if (!yes && !confirms()) {
            return fail(1, "Nothing was done.");
        }
        undo.run();
        say("The recovery is undone. Start this server: it joins the ensemble.");
        return 0;
    }

    private int rejoin(EnsembleTarget target, List<ServerId> servers) throws InterruptedException {
        List<RejoinClient> clients = find(target, servers);
        List<Reply> waiting = new ArrayList<>();
        for (RejoinClient client : clients) {
            Reply reply = requireWaiting(client, servers);
            if (reply.state() == State.WAITS) {
                waiting.add(reply);
            } else {
                say("Server " + client.server() + " has given up its history already.");
            }
        }
        if (!waiting.isEmpty()) {
            waiting.stream()
                    .map(Reply::holdings)
                    .map(PrintableText::of)
                    .distinct()
                    .forEach(this::say);
            say("The data of "
                    + Sentences.servers(waiting.stream().map(Reply::serverId).toList())
                    + " will no longer be served. The files stay in version-2, as replaced-*.");
            if (!yes && !confirms()) {
                return fail(1, "Nothing was done.");
            }
        }
        for (RejoinClient client : clients) {
            if (waiting.stream()
                    .anyMatch(reply -> reply.serverId() == client.server().value())) {
                client.rejoin();
                say("Server " + client.server() + " has given up its history.");
                out().flush();
            }
        }
        return waitSeconds == 0 ? 0 : awaitService(clients);
    }

    private static List<RejoinClient> find(EnsembleTarget target, List<ServerId> servers) throws InterruptedException {
        Survey survey = MemberSearch.byWords(target);
        List<ServerConfig> local = Stream.concat(
                        target.configured().map(ConfiguredServer::config).stream(),
                        Stream.concat(LocalConfigs.running().stream(), LocalConfigs.installed().stream())
                                .filter(config -> belongsTo(survey, config)))
                .toList();
        Probe probe = target.client().probe();
        Credentials credentials = Optional.ofNullable(target.client().credentials(target.auth()))
                .map(Credentials::parse)
                .orElse(null);
        List<RejoinClient> clients = new ArrayList<>();
        for (ServerId server : servers) {
            SurveyedServer found = locate(survey, server);
            // The probe learns from this word whether the port expects TLS.
            RunningServer _ = new Surveyor(probe).ask(found.address());
            clients.add(new RejoinClient(server, found.address(), probe, local, credentials));
        }
        return clients;
    }

    private static boolean belongsTo(Survey survey, ServerConfig config) {
        return survey.addresses().stream().anyMatch(address -> LocalServers.listensAt(config, address))
                || (survey.config() != null
                        && MemberLines.areOneEnsemble(
                                survey.config(),
                                config.membership().configurations().current()));
    }

    private static SurveyedServer locate(Survey survey, ServerId server) {
        Optional<SurveyedServer> found = survey.serverOf(server);
        if (found.isPresent() && found.get().replies().answersAtAll()) {
            return found.get();
        }
        List<String> obstacles = RunningServer.obstacles(survey.replies());
        if (!obstacles.isEmpty()) {
            throw new CommandException(String.join("\n", obstacles));
        }
        if (found.isPresent()) {
            throw new CommandException("Server " + server + " (" + found.get().address() + ") does not reply. Start it,"
                    + " or name its client port with --server HOST:PORT.");
        }
        throw new CommandException(
                survey.config() != null && survey.config().member(server) == null
                        ? new ServerName.ById(server).notFoundIn(survey)
                                + " If it is being added, run this command on its machine."
                        : "Server " + server
                                + " was not found. Start it, or name its client port with --server HOST:PORT.");
    }

    /// A server that has just started needs a moment to compare the histories.
    private static Reply requireWaiting(RejoinClient client, List<ServerId> named) throws InterruptedException {
        Reply reply = await(client, SETTLED_AFTER, one -> one.state() != State.LOOKS);
        if (reply.state() == State.SERVES || reply.state() == State.LOOKS) {
            throw new CommandException("Server " + client.server() + " does not wait for this command: it "
                    + (reply.state() == State.SERVES ? "serves clients" : "has found no other history")
                    + ". Nothing was done." + adviceIn(reply));
        }
        if (!reply.rivals().isEmpty()
                && reply.rivals().stream().map(ServerId::new).allMatch(named::contains)) {
            throw new CommandException("That would leave no server with data. Nothing was done." + adviceIn(reply));
        }
        return reply;
    }

    private static String adviceIn(Reply reply) {
        return reply.advice().isEmpty() ? "" : " " + PrintableText.of(reply.advice());
    }

    private int awaitService(List<RejoinClient> clients) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + Duration.ofSeconds(waitSeconds).toNanos();
        int exitCode = 0;
        for (RejoinClient client : clients) {
            Duration left = Duration.ofNanos(deadlineNanos - System.nanoTime());
            long settledNanos = System.nanoTime() + SETTLED_AFTER.toNanos();
            Reply reply = await(
                    client,
                    left,
                    one -> one.state() == State.SERVES
                            || (!one.advice().isEmpty() && System.nanoTime() - settledNanos >= 0));
            if (reply.state() == State.SERVES) {
                say("Server " + client.server() + " serves the ensemble's data.");
            } else {
                out().flush();
                exitCode = fail(1, "Server " + client.server() + " does not serve yet." + whyNotServing(client));
            }
        }
        return exitCode;
    }

    private static String whyNotServing(RejoinClient client) {
        return ReportedConditions.of(new Surveyor(client.probe()).ask(client.address(), Part.CONDITIONS)).stream()
                .filter(condition -> condition.is(ConditionKind.NOT_SERVING))
                .map(condition -> PrintableText.of(" " + condition.advice()))
                .collect(Collectors.joining());
    }

    /// Returns the last reply, also after the timeout.
    private static Reply await(RejoinClient client, Duration timeout, Predicate<Reply> isFinal)
            throws InterruptedException {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        Reply reply = client.query();
        while (!isFinal.test(reply) && System.nanoTime() - deadlineNanos < 0) {
            Thread.sleep(PAUSE);
            reply = client.query();
        }
        return reply;
    }
}

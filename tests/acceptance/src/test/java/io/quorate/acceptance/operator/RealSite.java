package io.quorate.acceptance.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.harness.Command;
import io.quorate.harness.Eventually;
import io.quorate.harness.Ports;
import io.quorate.model.ServerId;
import io.quorate.runtime.survivor.RecoveryEpochs;
import io.quorate.simulation.operator.Members;
import io.quorate.simulation.operator.OperatorRun;
import io.quorate.simulation.operator.Sequence;
import io.quorate.simulation.operator.Site;
import io.quorate.simulation.operator.Software;
import io.quorate.simulation.report.Counters;
import io.quorate.storage.directory.LogLocation;
import io.quorate.storage.directory.RejoinFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Real servers with the shipped timeouts, and the commands of the archive. What the operator does
/// and sees is written to `operator.log`, beside the servers' directories.
final class RealSite implements Site, AutoCloseable {
    private static final Pattern RECOVERED = Pattern.compile("Recovered at epoch (\\d+)");

    /// Most servers join within this time after they have opened their client port.
    private static final int JOIN_MILLIS = 400;

    private static final class Machine {
        final Member member;
        final MachineFiles files;
        final MachineClients clients;
        Software software = Software.QUORATE;
        boolean isStandalone;
        boolean isStarted;
        boolean isLaunching;

        Machine(Member member, Setup setup) throws IOException {
            this.member = member;
            files = new MachineFiles(member, setup.dataLogDir());
            clients = new MachineClients(member);
        }
    }

    private final Sequence sequence;
    private final Setup setup;
    private final Path lastRelease;
    private final boolean isControl;
    private final Counters counters;
    private final SplittableRandom random;
    private final Ensemble ensemble;
    private final List<Machine> machines = new ArrayList<>();
    private final Map<String, String> freePorts = new HashMap<>();
    private int backups;
    private int killCount;
    private long recoveredEpoch;

    /// @param isControl whether every server is ZooKeeper, whatever the sequence installs
    RealSite(Testbed testbed, Sequence sequence, Path lastRelease, boolean isControl, Counters counters)
            throws Exception {
        this.sequence = sequence;
        this.lastRelease = lastRelease;
        this.isControl = isControl;
        this.counters = counters;
        setup = Setup.of(sequence.seed());
        random = new SplittableRandom(sequence.seed());
        ensemble = setup.machines(testbed);
        for (Member member : ensemble.members()) {
            machines.add(new Machine(member, setup));
        }
    }

    Path directory() {
        return Objects.requireNonNull(ensemble.member(1).directory().getParent());
    }

    private Machine machine(int server) {
        return machines.get(server - 1);
    }

    private void note(int server, String what) {
        try {
            Files.writeString(
                    directory().resolve("operator.log"),
                    "%tT.%<tL  %d  %s%n".formatted(System.currentTimeMillis(), server, what.strip()),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        machines.forEach(machine -> machine.clients.disconnect());
        ensemble.close();
    }

    // ---- servers

    @Override
    public boolean canRun(Software software, int server, Members members) {
        return true;
    }

    @Override
    public void install(int server, Software software) {
        machine(server).software = isControl ? Software.ZOOKEEPER : software;
    }

    @Override
    public void configure(int server, Members members) {
        note(server, "CONFIGURE " + members);
        machine(server).isStandalone = members.equals(Members.STANDALONE);
        machine(server).files.configure(linesOf(members), sequence.reconfigurable());
    }

    private List<String> linesOf(Members members) {
        return members.all().stream()
                .map(server -> {
                    Member member = ensemble.member(server);
                    String role = members.voters().contains(server) ? "participant" : "observer";
                    return sequence.reconfigurable() ? member.specification(role) : member.line() + ":" + role;
                })
                .toList();
    }

    @Override
    public void start(int server) {
        Machine machine = machine(server);
        if (runs(machine)) {
            return;
        }
        note(server, "START " + machine.software);
        counters.count("starts: " + machine.software);
        switch (machine.software) {
            case QUORATE -> machine.member.start(Flavor.QUORATE);
            case ZOOKEEPER -> machine.member.start(Flavor.APACHE);
            case LAST_RELEASE -> machine.member.startFrom(lastRelease);
        }
        machine.isStarted = true;
        machine.isLaunching = true;
    }

    /// Fails if this release has exited by itself. Only a rejoining server may refuse to run standalone, and a
    /// recovered one may refuse its first start. The operator then undoes the recovery, as the message says.
    private boolean runs(Machine machine) {
        Member member = machine.member;
        if (machine.isStarted && !member.alive()) {
            machine.isStarted = false;
            note(member.id(), "EXITED with code " + member.exitCode());
            if (machine.software != Software.QUORATE) {
                counters.count(OperatorRun.EXEMPT + machine.software + " has exited by itself");
            } else if (hasRefusedFirstStart(member)) {
                assertThat(rejoin(member.id())).as("the recovery is undone").isTrue();
                start(member.id());
            } else if (!machine.isStandalone
                    || !Files.exists(member.versionTwo().resolve(RejoinFiles.MARKER))) {
                throw new AssertionError("server " + member.id() + " has exited with code " + member.exitCode());
            }
        }
        return machine.isStarted;
    }

    private static boolean hasRefusedFirstStart(Member member) {
        String log = member.lastLines();
        return log.lastIndexOf("undo the recovery") > log.lastIndexOf("LOOKING");
    }

    @Override
    public void stop(int server, boolean kills) {
        Machine machine = machine(server);
        if (runs(machine)) {
            note(server, kills ? "KILL" : "STOP");
            machine.isStarted = false;
            if (kills) {
                machine.clients.startWrite("/in-flight-" + ++killCount);
                delayKill(5);
                machine.member.kill();
            } else {
                machine.member.stop();
            }
            // A process that another sequence is just starting shares the sockets of this JVM for a moment.
            int port = machine.member.clientPort();
            Eventually.holds("port " + port + " is free", () -> Ports.canBind(port));
        }
        machine.clients.disconnect();
    }

    /// Always starts a process, as an embedded server cannot be killed.
    @Override
    public void startAndInterrupt(int server) {
        Member member = ensemble.member(server).asProcess();
        start(server);
        member.embed();
        awaitLaunch(machine(server));
        delayKill(JOIN_MILLIS);
        stop(server, true);
    }

    private void awaitLaunch(Machine machine) {
        Member member = machine.member;
        if (machine.isLaunching) {
            Eventually.holds(
                    member + " opens its client port",
                    () -> !member.alive() || !member.ask("ruok").isEmpty());
            machine.isLaunching = false;
        }
    }

    /// The server's own quorum and election ports change, too, so that the others cannot connect to it.
    @Override
    public void setCutOff(int server, boolean isCutOff) {
        if (isCutOff) {
            note(server, "CUT OFF");
            String own = Integer.toString(ensemble.member(server).clientPort());
            machine(server)
                    .files
                    .replacePorts(port -> port.equals(own)
                            ? own
                            : freePorts.computeIfAbsent(port, _ -> Integer.toString(Ports.reserve())));
        }
    }

    @Override
    public boolean reconfigure(int server, Members members) {
        boolean isDone = machine(server).clients.reconfigure(linesOf(members));
        note(server, "RECONFIG " + members + (isDone ? "" : " failed"));
        watchServers(Duration.ofSeconds(1));
        return isDone;
    }

    @Override
    public boolean serves(int server) {
        return runs(machine(server)) && ensemble.member(server).mode().isPresent();
    }

    /// The advice of the last release is not followed: the operator upgrades a server that waits.
    @Override
    public @Nullable Advice adviceOf(int server) {
        if (machine(server).software != Software.QUORATE) {
            return null;
        }
        try {
            String conditions = ensemble.member(server).ask("cond");
            note(server, "SHOWS " + conditions.replaceAll("\\s+", " "));
            return ShownAdvice.in(conditions);
        } catch (IOException _) {
            return null;
        }
    }

    /// Does not wait for service, which may need the same command for other servers.
    @Override
    public boolean rejoin(int server) {
        return succeeds(server, "rejoin", List.of(server, "--config", configOf(server), "--wait", 0, "--yes"));
    }

    /// The time that a busy machine takes to start a JVM does not count.
    @Override
    public boolean holdsWithin(int millis, BooleanSupplier condition) {
        machines.forEach(this::awaitLaunch);
        // A failure of the condition ends the sequence. `Eventually` would take it for "not yet".
        List<Throwable> failures = new ArrayList<>();
        try {
            Eventually.holds("the operator's condition", Duration.ofMillis(millis), () -> {
                try {
                    return condition.getAsBoolean();
                } catch (RuntimeException | AssertionError e) {
                    return failures.add(e);
                }
            });
        } catch (Eventually.TimedOut _) {
            return false;
        }
        if (!failures.isEmpty()) {
            throw new AssertionError(failures.getFirst().getMessage(), failures.getFirst());
        }
        return true;
    }

    private void watchServers(Duration time) {
        Eventually.stays("no server fails", time, () -> {
            machines.forEach(this::runs);
            return true;
        });
    }

    /// Chooses the moment of a kill. No result depends on the delay.
    private void delayKill(int maxMillis) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(random.nextInt(maxMillis)));
    }

    // ---- clients

    @Override
    public @Nullable Set<Integer> write(int server, int write) {
        Set<Integer> tree = machine(server).clients.write(write, setup.valueBytes(write));
        note(server, "WRITE " + write + " in " + tree);
        return tree;
    }

    @Override
    public @Nullable Set<Integer> read(int server) {
        return serves(server) ? machine(server).clients.read() : null;
    }

    // ---- files

    @Override
    public Set<Integer> writesInFiles(int server, Predicate<String> names) {
        return machine(server).files.writes(names);
    }

    @Override
    public void empty(int server) {
        note(server, "EMPTY");
        machine(server).files.empty();
    }

    @Override
    public void initialize(int server) {
        String _ = run(server, "zkServer-initialize.sh", "--configfile=" + configOf(server), "--myid=" + server)
                .succeeded();
    }

    @Override
    public void removeQuoratesFiles(int server) {
        machine(server).files.delete(name -> !name.matches("(log|snapshot)\\..*|(accepted|current)Epoch"));
    }

    @Override
    public IntConsumer copy(int server) {
        Map<Path, String> contents = machine(server).files.contents();
        return target -> {
            note(target, "COPY of " + server + ": " + contents.keySet());
            MachineFiles files = machine(target).files;
            files.write(contents);
            if (target != server && MachineFiles.lacksItsLog(contents)) {
                // As the manual says. The file names the other server's log, which all servers here can see.
                counters.count(OperatorRun.EXEMPT + "logLocation deleted from a clone without a txn log");
                files.delete(LogLocation.NAME::equals);
            }
        };
    }

    @Override
    public @Nullable IntConsumer backUp(int server) {
        if (isControl) {
            return copy(server);
        }
        Path backup = directory().resolve("backup-" + ++backups);
        if (!succeeds(server, "backup", List.of(backup, "--config", configOf(server)))) {
            return null;
        }
        // With --to, the command cannot know of a serving quorum, so the servers have to cope with every restore.
        return target -> assertThat(succeeds(
                        target,
                        "restore",
                        List.of(backup, "--to", ensemble.member(target).dataDirectory())))
                .as("quorate restore succeeds on server %d", target)
                .isTrue();
    }

    @Override
    public boolean recover(int server, boolean keepsMembers, boolean allowsEmpty) {
        if (isControl) {
            return false;
        }
        // As in the simulation, the other servers first notice which ones have stopped.
        watchServers(Duration.ofSeconds(2));
        var arguments = new ArrayList<Object>(List.of(configOf(server), "--yes"));
        if (keepsMembers) {
            arguments.add("--keep-members");
        }
        if (allowsEmpty) {
            arguments.add("--allow-empty");
        }
        if (recoveredEpoch > 0) {
            // The runbook "The majority is lost" asks for this: a lost server may have that epoch.
            arguments.addAll(List.of("--epoch", RecoveryEpochs.above(recoveredEpoch, new ServerId(server))));
        }
        Command.Outcome outcome = quorate(server, "recover", arguments);
        Matcher printed = RECOVERED.matcher(outcome.out());
        if (printed.find()) {
            recoveredEpoch = Long.parseLong(printed.group(1));
        }
        return outcome.exitCode() == 0;
    }

    private Path configOf(int server) {
        return ensemble.member(server).config();
    }

    private boolean succeeds(int server, String command, List<Object> arguments) {
        return quorate(server, command, arguments).exitCode() == 0;
    }

    /// A command may refuse, but not crash.
    private Command.Outcome quorate(int server, String command, List<Object> arguments) {
        Command.Outcome outcome = run(server, "quorate", command, arguments);
        counters.count("quorate " + command + ": exit code " + outcome.exitCode());
        assertThat(outcome.err()).as("errors of quorate %s", command).doesNotContain("\tat io.quorate.");
        return outcome;
    }

    private Command.Outcome run(int server, String script, Object... arguments) {
        note(server, "RUN " + script + " " + Arrays.toString(arguments));
        Command.Outcome outcome =
                Archive.script(script, arguments).in(directory()).run();
        note(server, "exit code " + outcome.exitCode() + "\n" + (outcome.out() + outcome.err()).indent(8));
        return outcome;
    }
}

package io.quorate.simulation.scenario;

import static io.quorate.simulation.scenario.DirectoryState.DATA;
import static io.quorate.simulation.scenario.DirectoryState.LOGS;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.replica.Effect;
import io.quorate.replica.Impasse;
import io.quorate.runtime.survivor.Survivor;
import io.quorate.storage.directory.LogLocation;
import io.quorate.storage.memory.FaultyDisk;
import io.quorate.tree.Tree;
import io.quorate.tree.TtlForms;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Three servers that start on any directories, and an operator who does only what they advise. It checks the rules
/// of `docs/decisions/histories.md`.
final class WholeLifeCase {
    private static final List<DirectoryState> STATES = List.of(DirectoryState.values());
    private static final List<String> ORDERS = List.of("123", "132", "213", "231", "312", "321");

    static final int COUNT = STATES.size() * STATES.size() * STATES.size() * ORDERS.size() * 4;

    /// A znode's name begins with that of its history.
    private static final Pattern ZNODE = Pattern.compile("/(own|other|standalone|imported|new)-(\\d|damaged|last)");

    /// Longer than an election with several attempts, and shorter than `initLimit`.
    private static final int PATIENCE_MILLIS = 15_000;

    /// Long enough for a server to start and to meet the others.
    private static final int START_MILLIS = 5000;

    private static final int MAX_NOTIFICATIONS = 5000;

    private final int number;
    private final List<DirectoryState> states = new ArrayList<>();
    private final String order;

    /// The server that is emptied after all have started; 0 for none.
    private final int emptied;

    private final Scenario scenario;
    private final SplittableRandom random;
    private final List<Integer> started = new ArrayList<>();
    private final Map<Integer, Impasse> impasses = new TreeMap<>();

    /// The acknowledged znodes that each server has had in its files.
    private final Map<Integer, Set<String>> held = new TreeMap<>();

    private int notifications;

    WholeLifeCase(int number) {
        this.number = number;
        int rest = number;
        for (int i = 0; i < 3; i++) {
            states.add(STATES.get(rest % STATES.size()));
            rest /= STATES.size();
        }
        order = ORDERS.get(rest % ORDERS.size());
        emptied = rest / ORDERS.size();
        random = new SplittableRandom(number);
        scenario = DirectoryState.ensemble(3, 4, number);
    }

    /// Returns how the ensemble has formed.
    String run() {
        boolean isStaggered = random.nextInt(4) > 0;
        for (int server : order.chars().map(digit -> digit - '0').toArray()) {
            if (states.get(server - 1) != DirectoryState.ABSENT) {
                writeToNewHistory();
                started.add(server);
                start(server, states.get(server - 1));
                servesWithin(isStaggered ? START_MILLIS : 0);
            }
        }
        if (started.contains(emptied)) {
            scenario.passMillis(random.nextInt(2000));
            scenario.crash(emptied);
            start(emptied, DirectoryState.EMPTY);
        }
        if (started.size() < 2) {
            assertThat(servesWithin(START_MILLIS)).as("a minority serves").isFalse();
            return "no quorum";
        }
        Impasse impasse = servesWithin(PATIENCE_MILLIS) ? null : followAdvice();
        checkNothingIsErased(impasse != null);
        return impasse == null ? "by itself" : "after " + impasse.cause();
    }

    private void start(int server, DirectoryState state) {
        FaultyDisk disk = scenario.machine(server).disk();
        scenario.faults().data().replaceFiles(server, state.files(server));
        held.put(server, znodesOn(server));
        impasses.remove(server);
        scenario.watch(server, moment -> {
            if (moment instanceof Effect.ImpasseChanged(var impasse)) {
                impasses.compute(server, (_, _) -> impasse);
            }
            if (moment instanceof Effect.SendNotification && ++notifications > MAX_NOTIFICATIONS) {
                throw new AssertionError("the servers exchange notifications without end");
            }
            return false;
        });
        try {
            assertThat(new LogLocation(disk, DATA, LOGS).findMissing(false) != null)
                    .as("server %s refuses to start", server)
                    .isEqualTo(state == DirectoryState.NO_LOG_DIRECTORY);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        // A simulated server starts as a real one does once the operator has removed `logLocation`.
        scenario.launch(server);
    }

    /// Applications may connect, or even write, before the last server is up.
    private void writeToNewHistory() {
        if (allServe() && histories().isEmpty() && random.nextBoolean()) {
            scenario.client(scenario.leader()).closeSession();
            if (random.nextBoolean()) {
                DirectoryState.write(scenario, "/new-1");
                started.forEach(server -> held.put(server, znodesOn(server)));
            }
        }
    }

    private boolean servesWithin(int millis) {
        return holdsWithin(millis, this::allServe);
    }

    /// A damaged server that has given up is started again, as by systemd.
    private boolean holdsWithin(int millis, BooleanSupplier condition) {
        for (int passed = 0; passed < millis && !condition.getAsBoolean(); passed += 100) {
            started.forEach(scenario::launch);
            scenario.passMillis(100);
        }
        return condition.getAsBoolean();
    }

    private boolean allServe() {
        return !started.isEmpty() && started.stream().allMatch(scenario::isServing);
    }

    private Impasse followAdvice() {
        // The end of an earlier connection may be noticed late. A server then counts as absent until its next vote.
        holdsWithin(60_000, () -> impasses.size() == started.size() && advice().size() == 1);
        assertThat(impasses.keySet()).as("the servers that say why they wait").hasSameElementsAs(started);
        assertThat(advice()).as("their advice").hasSize(1);
        Impasse impasse = impasses.values().iterator().next();
        boolean isJustified = switch (impasse.cause()) {
            case ABSENT_VOTERS ->
                states.contains(DirectoryState.ABSENT)
                        && (emptied > 0 || !states.stream().allMatch(DirectoryState::isOfNoEnsemble));
            case DIFFERENT_HISTORIES, OTHER_HISTORY -> histories().size() > 1;
            case DAMAGED_FILES ->
                impasse.servers().stream().map(this::stateOf).anyMatch(DirectoryState::isIncomplete)
                        && (emptied > 0 || !states.contains(DirectoryState.CURRENT));
            case NO_HISTORY, SERVES_ALONE, WRONG_TREE -> false;
        };
        assertThat(isJustified).as("%s is justified", impasse).isTrue();
        if (impasse.awaitsRejoin()) {
            rejoin(impasse);
            return impasse;
        }
        Tree chosen = recover((int) impasse.survivor().value());
        assertThat(chosen.zxid()).as("the zxid in the advice").isEqualTo(impasse.last());
        assertThat(servesWithin(PATIENCE_MILLIS))
                .as("all serve after %s", impasse)
                .isTrue();
        assertThat(znodesOf(scenario.tree(scenario.leader()))).isEqualTo(znodesOf(chosen));
        return impasse;
    }

    /// What each side holds may be reported later to some servers.
    private Set<List<Object>> advice() {
        return impasses.values().stream()
                .map(one -> List.of(
                        one.cause(),
                        one.servers(),
                        one.sides().isEmpty() ? one : one.sides().size()))
                .collect(Collectors.toSet());
    }

    private void rejoin(Impasse impasse) {
        int choices = impasse.cause() == Impasse.Cause.OTHER_HISTORY
                ? 1
                : impasse.sides().size();
        List<ServerId> kept = impasse.sides().get(random.nextInt(choices)).servers();
        Set<String> znodes = znodesOf(scenario.tree((int) kept.getFirst().value()));
        impasse.servers().stream()
                .filter(server -> !kept.contains(server))
                .forEach(server -> scenario.faults().requestRejoin((int) server.value()));
        // Damaged files of the chosen history may then need a command of their own.
        if (!servesWithin(PATIENCE_MILLIS)) {
            assertThat(followAdvice().cause()).isEqualTo(Impasse.Cause.DAMAGED_FILES);
        }
        assertThat(znodesOf(scenario.tree(scenario.leader()))).containsAll(znodes);
    }

    private DirectoryState stateOf(ServerId server) {
        return states.get((int) server.value() - 1);
    }

    private Tree recover(int server) {
        scenario.faults().kill(server);
        FaultyDisk disk = scenario.machine(server).disk();
        disk.restartProcess();
        try (Survivor survivor =
                Survivor.open(disk, DATA, LOGS, scenario.world().setting().storage(), TtlForms.MARKED)) {
            long seen = started.stream()
                    .filter(scenario::isUp)
                    .mapToLong(other -> scenario.status(other).epoch())
                    .max()
                    .orElse(0);
            var ensemble = new Survivor.Ensemble(
                    new ServerId(server),
                    scenario.world().config(),
                    seen,
                    started.stream()
                            .filter(scenario::isUp)
                            .map(other ->
                                    scenario.disk(other).roster().lineage().id())
                            .toList());
            survivor.recover(survivor.nextEpoch(ensemble.self(), seen), ensemble, 0, () -> {});
            return survivor.history().tree();
        }
    }

    /// A command tells the operator what it loses, so it needs no condition.
    private void checkNothingIsErased(boolean hasCommanded) {
        scenario.passMillis(500);
        Set<String> served = znodesOf(scenario.tree(scenario.leader()));
        assertThat(served.isEmpty() && !hasCommanded && !histories().isEmpty())
                .as("serves as if it had no data")
                .isFalse();
        if (Collections.frequency(states, DirectoryState.CURRENT) > (emptied == 0 ? 1 : 2)) {
            assertThat(served).as("a majority is intact").contains("/own-last");
        }
        held.forEach((server, znodes) -> {
            assertThat(znodesOf(scenario.tree(server)))
                    .as("on server %s", server)
                    .isEqualTo(served);
            assertThat(znodesOn(server)).as("the files of server %s", server).containsAll(znodes);
            boolean reportsLoss = DirectoryState.filesOn(
                            scenario.machine(server).disk())
                    .keySet()
                    .stream()
                    .anyMatch(file -> file.toString().endsWith("lostWrites"));
            if (!hasCommanded && !served.containsAll(znodes)) {
                assertThat(reportsLoss)
                        .as("server %s reports writes_lost", server)
                        .isTrue();
            } else if (served.contains("/own-last") && histories().size() == 1) {
                assertThat(reportsLoss)
                        .as("server %s reports a loss of nothing", server)
                        .isFalse();
            }
        });
    }

    /// Also those that a server had before it was emptied, as it may have passed them on.
    private Set<String> histories() {
        return Stream.concat(held.values().stream(), started.stream().map(this::znodesOn))
                .flatMap(Set::stream)
                .map(path -> path.substring(0, path.indexOf('-')))
                .collect(Collectors.toSet());
    }

    /// In any file, under any name.
    private Set<String> znodesOn(int server) {
        return DirectoryState.filesOn(scenario.machine(server).disk()).values().stream()
                .flatMap(content ->
                        ZNODE.matcher(new String(content, ISO_8859_1)).results())
                .map(MatchResult::group)
                .collect(Collectors.toSet());
    }

    private static Set<String> znodesOf(Tree tree) {
        return Objects.requireNonNull(tree.find("/")).childNameList().stream()
                .map(name -> "/" + name)
                .filter(ZNODE.asMatchPredicate())
                .collect(Collectors.toSet());
    }

    String trace() {
        return scenario.trace().toString();
    }

    @Override
    public String toString() {
        return "case %d: %s, started in the order %s%s"
                .formatted(number, states, order, emptied == 0 ? "" : ", then %d is emptied".formatted(emptied));
    }
}

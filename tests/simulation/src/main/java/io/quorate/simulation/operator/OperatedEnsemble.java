package io.quorate.simulation.operator;

import io.quorate.simulation.report.Counters;
import io.quorate.simulation.report.Guarantee;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The servers of a {@link Site} as their operator knows them, with the checks after each step.
final class OperatedEnsemble {
    /// ZooKeeper may repeat its vote only after a minute.
    static final int PATIENCE_MILLIS = 120_000;

    /// Long enough for servers to start and to exchange their reports.
    static final int CONTACT_MILLIS = 5000;

    private static final int MAX_ADVICE = 6;

    final Ledger ledger;
    final IntactMajority majority;

    private final Site site;
    private final Counters counters;
    private final RandomGenerator random;
    private final Set<Integer> running = new TreeSet<>();
    private final Map<Integer, Software> software = new TreeMap<>();

    /// The servers whose directories have begun an epoch alone, since all members last served one tree.
    final Set<Integer> forked = new TreeSet<>();

    private Members members;
    private boolean mayBeMixed;

    OperatedEnsemble(Site site, Members members, Counters counters, RandomGenerator random) {
        this.site = site;
        this.members = members;
        this.counters = counters;
        this.random = random;
        ledger = new Ledger(site, counters);
        majority = new IntactMajority(members, counters);
    }

    Members members() {
        return members;
    }

    void setMembers(Members changed) {
        members = changed;
    }

    Software softwareOf(int server) {
        return software.getOrDefault(server, Software.QUORATE);
    }

    private boolean runsQuorate(int server) {
        return softwareOf(server) == Software.QUORATE;
    }

    void install(int server, Software other) {
        software.put(server, other);
        site.install(server, other);
    }

    void start(int server) {
        if (forked.contains(server) && !runsQuorate(server)) {
            majority.giveUp("other software votes with a directory that began an epoch alone");
        }
        allowForOtherSoftware();
        running.add(server);
        site.start(server);
    }

    void stop(int server, boolean kills) {
        running.remove(server);
        site.stop(server, kills);
    }

    private void allowForOtherSoftware() {
        if (members.all().stream().allMatch(this::runsQuorate)) {
            return;
        }
        majority.allowUnnoticedLoss();
        ledger.forgiveUnlessOn(this::runsQuorate, "writes that only other software had");
        if (!majority.exists() && majority.generation() > 0 && !mayBeMixed) {
            mayBeMixed = true;
            counters.count(OperatorRun.EXEMPT + "other software may mix two histories");
        }
    }

    void empty(int server) {
        allowForOtherSoftware();
        ledger.checkKept();
        site.empty(server);
        ledger.forgiveUnlessOn(_ -> true, "writes whose last copy the operator deleted");
        majority.onChanged(server);
        forked.remove(server);
    }

    void pass(int millis) {
        site.holdsWithin(millis, () -> false);
    }

    boolean serveWithin(int millis, List<Integer> servers) {
        return site.holdsWithin(millis, () -> servers.stream().allMatch(site::serves));
    }

    /// In random order.
    List<Integer> serving() {
        List<Integer> servers =
                new ArrayList<>(running.stream().filter(site::serves).toList());
        Collections.shuffle(servers, random);
        return servers;
    }

    List<Integer> runningMajority() {
        return majority.among(running);
    }

    /// Checks what the servers serve, and writes through one of them.
    void checkAndWrite() {
        Set<Integer> promised = majority.promisedWrites();
        for (int server : runningMajority()) {
            counters.count("checks of an intact majority");
            if (!site.holdsWithin(PATIENCE_MILLIS, () -> servesAll(server, promised))) {
                throw Guarantee.I_MAJORITY.violation(
                        "server %s of an intact majority serves %s, expected %s",
                        server, Objects.requireNonNullElse(ledger.read(server), "nothing"), promised);
            }
        }
        serving().stream()
                .filter(server -> site.takesClients(softwareOf(server)))
                .limit(1)
                .forEach(ledger::write);
        allowForOtherSoftware();
        for (int server : running) {
            Set<Integer> served = ledger.read(server);
            if (served != null && !mayBeMixed) {
                ledger.checkHasExisted(server, served);
                majority.onServed(server, served);
            }
        }
        ledger.checkKept();
    }

    private boolean servesAll(int server, Set<Integer> writes) {
        Set<Integer> served = ledger.read(server);
        return served != null && served.containsAll(writes);
    }

    /// Whether other software may have left the members with different trees, so that nothing more can be checked.
    boolean mayBeMixed() {
        return mayBeMixed;
    }

    /// Starts all members, and does only what they advise until all serve the same tree.
    void settle() {
        members.all().forEach(this::start);
        for (int advised = 0; !formsByItself(); advised++) {
            checkAndWrite();
            Site.Advice advice = advice();
            if (advised < MAX_ADVICE && advice != null) {
                follow(advice);
            } else if (upgradeOtherSoftware()) {
                // Emptied ZooKeepers elect each other, so the advice has not had its chance yet.
                advised = 0;
            } else {
                throw Guarantee.I_LIVENESS.violation(
                        "only %s of %s serve, and the advice is %s", serving(), members, advice);
            }
            members.all().forEach(this::start);
        }
        checkAndWrite();
        if (!mayBeMixed && !site.holdsWithin(PATIENCE_MILLIS, this::renewIfAllAgree)) {
            throw Guarantee.I_ONE_HISTORY.violation(
                    "%s serve %s",
                    members, members.all().stream().map(ledger::read).toList());
        }
    }

    /// An operator does not act on advice that lasts only a moment.
    private boolean formsByItself() {
        Site.Advice before = null;
        for (int waited = 0; waited < PATIENCE_MILLIS; waited += CONTACT_MILLIS) {
            if (serveWithin(CONTACT_MILLIS, members.all())) {
                // The servers exchange their rosters and marks.
                pass(1000);
                if (serveWithin(0, members.all())) {
                    return true;
                }
            }
            Site.Advice advice = advice();
            if (advice != null && advice.equals(before)) {
                return false;
            }
            before = advice;
        }
        return false;
    }

    private boolean renewIfAllAgree() {
        Set<Integer> served = ledger.read(members.all().getFirst());
        if (served == null || !members.all().stream().allMatch(server -> served.equals(ledger.read(server)))) {
            return false;
        }
        majority.renew(members, served);
        forked.clear();
        return true;
    }

    private Site.@Nullable Advice advice() {
        return members.all().stream()
                .filter(server -> !site.serves(server))
                .map(site::adviceOf)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private void follow(Site.Advice advice) {
        counters.count("advice followed: " + advice.getClass().getSimpleName());
        switch (advice) {
            case Site.Advice.Recover(List<Integer> servers) -> {
                if (majority.exists()) {
                    throw Guarantee.I_MAJORITY.violation("a server advises a recovery, although a majority is intact");
                }
                int server = servers.get(random.nextInt(servers.size()));
                stop(server, false);
                if (!site.recover(server, true, true)) {
                    if (!serving().isEmpty()) {
                        throw Guarantee.I_LIVENESS.violation("the advised recovery of server %s is refused", server);
                    }
                    // A learner can wait for a failed leader for initLimit, and the command takes that for a leader.
                    counters.count(OperatorRun.EXEMPT + "an advised recovery was refused, and had to be repeated");
                }
            }
            case Site.Advice.Rejoin(List<Integer> servers) -> rejoin(servers);
            case Site.Advice.KeepOneSide(List<List<Integer>> sides) -> {
                if (majority.exists()) {
                    throw Guarantee.I_MAJORITY.violation("all servers wait, although a majority is intact");
                }
                List<Integer> kept = sides.get(random.nextInt(sides.size()));
                rejoin(sides.stream()
                        .filter(side -> !side.equals(kept))
                        .flatMap(List::stream)
                        .toList());
            }
        }
        if (members.all().stream().allMatch(this::runsQuorate) && !hasTakenEffect(advice)) {
            throw Guarantee.I_LIVENESS.violation("only %s of %s serve after %s", serving(), members, advice);
        }
    }

    /// Only a directory that has run alone, or that has met a replaced history, may make a server wait.
    void rejoin(List<Integer> servers) {
        for (int server : servers) {
            if (majority.exists() && !forked.contains(server)) {
                throw Guarantee.I_LIVENESS.violation("server %s waits with the ensemble's own history", server);
            }
            if (!runsQuorate(server)) {
                // Other software lacks the command, which then names this step.
                stop(server, false);
                empty(server);
            } else if (!site.rejoin(server)) {
                throw Guarantee.I_LIVENESS.violation("server %s refuses the command that it has named", server);
            }
        }
    }

    /// An observer has no part in a roll call, so it names its own command once the voters serve.
    private boolean hasTakenEffect(Site.Advice advice) {
        members.all().forEach(this::start);
        return serveWithin(
                PATIENCE_MILLIS,
                advice instanceof Site.Advice.Rejoin(List<Integer> servers) ? servers : members.voters());
    }

    /// ZooKeeper gives no advice. But this release must join an intact majority, whatever that majority runs.
    private boolean upgradeOtherSoftware() {
        List<Integer> others = members.all().stream()
                .filter(server -> !runsQuorate(server) && (!majority.exists() || !site.serves(server)))
                .toList();
        for (int server : others) {
            counters.count(OperatorRun.EXEMPT + "other software was upgraded to end a wait");
            stop(server, false);
            install(server, Software.QUORATE);
        }
        return !others.isEmpty();
    }
}

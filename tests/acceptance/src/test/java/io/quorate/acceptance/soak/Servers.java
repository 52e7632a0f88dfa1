package io.quorate.acceptance.soak;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Agreement;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Fault;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.acceptance.harness.TreeImage;
import io.quorate.acceptance.load.Digests;
import io.quorate.harness.Eventually;
import io.quorate.harness.Mode;
import io.quorate.harness.ProcessReaper;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.jspecify.annotations.Nullable;

/// The three founders and two spare servers of a soak. It knows which of them must be running.
final class Servers {
    private static final String SUPER_USER = "super:secret";

    /// The exit codes of a JVM after TERM.
    private static final Set<Integer> CLEAN_EXITS = Set.of(0, 143);

    private static final Map<String, String> SETTINGS = Map.of(
            "tickTime", "500",
            "initLimit", "40",
            "syncLimit", "10",
            "reconfigEnabled", "true",
            "admin.enableServer", "true",
            "admin.rateLimiterIntervalInMS", "0",
            "znode.container.checkIntervalMs", "500",
            // A snapshot about every minute, and files that are small enough to show a slope.
            "snapCount", "10000",
            "preAllocSize", "1024",
            "autopurge.purgeInterval", "10s");

    final Ensemble ensemble;
    final Member longLived;
    private final Set<Member> expected = new LinkedHashSet<>();
    private final Map<Member, LogReader> logs = new LinkedHashMap<>();

    Servers(Testbed testbed, int longLivedId) throws NoSuchAlgorithmException {
        var settings = new HashMap<>(SETTINGS);
        settings.put(
                "DigestAuthenticationProvider.superDigest", DigestAuthenticationProvider.generateDigest(SUPER_USER));
        ensemble = testbed.reconfigurableProxiedEnsemble(
                new Ensemble.Plan(Collections.nCopies(5, Flavor.QUORATE), Plan.FOUNDERS, Set.of(4, 5)), settings);
        ensemble.members().forEach(member -> logs.put(member, new LogReader(member.log())));
        longLived = ensemble.member(longLivedId);
        // The shipped collector and compilers in place of the tests' cheap ones. The heap is resident from the start,
        // so that the resident memory shows what grows outside of it.
        longLived.setEnvironment("ZK_SERVER_HEAP", "192");
        longLived.setEnvironment("SERVER_JVMFLAGS", ProcessReaper.MARKER + " -Xms192m -XX:+AlwaysPreTouch");
    }

    List<Member> founders() {
        return ensemble.members().subList(0, Plan.FOUNDERS);
    }

    List<Member> spares() {
        return ensemble.members().subList(Plan.FOUNDERS, ensemble.members().size());
    }

    /// The running servers without one.
    List<Member> except(Member excluded) {
        return expected.stream().filter(member -> member != excluded).toList();
    }

    void start(Member member) {
        member.start();
        expected.add(member);
    }

    void startFrom(Path home, Member member) {
        member.startFrom(home);
        expected.add(member);
    }

    void stop(Member member) {
        release(member);
        member.stop();
        assertCleanExit(member);
    }

    /// See {@link Fault#hit}.
    void hit(Fault fault, Member target, Runnable meanwhile) {
        // A fault affects only the running servers, so it would overlook one that has exited.
        assertThat(ensemble.running()).as("running servers").containsAll(expected);
        List<Member> stopped = fault.stops().select(target, ensemble);
        stopped.forEach(this::release);
        fault.hit(target, ensemble, () -> {
            if (fault == Fault.STOP) {
                assertCleanExit(target);
            }
            meanwhile.run();
        });
        expected.addAll(stopped);
    }

    private static void assertCleanExit(Member member) {
        assertThat(member.exitCode())
                .as("the exit code of %s after TERM", member)
                .isIn(CLEAN_EXITS);
    }

    void kill(Member member) {
        release(member);
        member.kill();
    }

    void killAll() {
        List.copyOf(expected).forEach(this::release);
        ensemble.killAll();
    }

    private void release(Member member) {
        assertThat(member.alive()).as("%s is running", member).isTrue();
        expected.remove(member);
    }

    /// Exits that no step has caused, and the first error of each log.
    List<String> problems() throws IOException {
        var problems = new ArrayList<String>();
        for (Member member : expected) {
            if (!member.alive()) {
                problems.add("server %d has exited with code %d".formatted(member.id(), member.exitCode()));
            }
        }
        for (Map.Entry<Member, LogReader> log : logs.entrySet()) {
            log.getValue()
                    .firstError()
                    .ifPresent(line -> problems.add("server " + log.getKey().id() + " has logged: " + line));
        }
        return problems;
    }

    /// Blocks until these servers have a quorum: a write through one of them succeeds.
    void awaitWriteThrough(List<Member> members) {
        Eventually.passes("a write through " + members, () -> {
            try (StockClient client = StockClient.connect(members)) {
                Stat _ = client.zk().setData("/", new byte[0], -1);
            }
        });
    }

    /// Starts a spare server as the manual says: empty, first as an observer, then with a vote.
    void join(Member spare) throws IOException {
        Testbed.remove(spare.dataDirectory());
        remove(spare.directory(), "zoo.cfg.*");
        spare.setDirectories(spare.dataDirectory(), spare.dataDirectory());
        start(spare);
        Mode _ = spare.awaitServing();
        demote(spare);
        promote(spare);
    }

    /// Removes spare servers in one reconfiguration, and stops them.
    void leave(List<Member> spares) {
        String ids = spares.stream().map(spare -> String.valueOf(spare.id())).collect(Collectors.joining(","));
        reconfigure(null, ids);
        spares.forEach(this::stop);
    }

    void demote(Member member) {
        reconfigure(member.specification("observer"), null);
        member.awaitMode(Mode.OBSERVER);
    }

    void promote(Member member) {
        reconfigure(member.specification("participant"), null);
        Eventually.holds(
                member + " votes",
                () -> member.mode().filter(mode -> mode != Mode.OBSERVER).isPresent());
    }

    /// A reconfiguration can close the connection, and is harmless to repeat.
    private void reconfigure(@Nullable String joining, @Nullable String leaving) {
        Eventually.passes("a reconfiguration adds " + joining + " and removes " + leaving, () -> {
            try (StockClient client = StockClient.connect(founders())) {
                client.zk().addAuthInfo("digest", SUPER_USER.getBytes(UTF_8));
                byte[] _ = client.admin().reconfigure(joining, leaving, null, -1, new Stat());
            }
        });
    }

    /// Deletes the files of a directory that match a pattern.
    static void remove(Path directory, String glob) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, glob)) {
            for (Path file : files) {
                Files.delete(file);
            }
        }
    }

    /// Compares the digests that the servers remember. Clients must be writing.
    void assertSameDigests() {
        Digests.assertEqual(expected, 0);
        for (Member member : expected) {
            long mismatches = Eventually.yields(
                    member + " reports its metrics", () -> Optional.of(member.metric("zk_digest_mismatches_count")));
            assertThat(mismatches).as("digest mismatches of %s", member).isZero();
        }
    }

    /// The tree that all running servers show. It is read again if the end of a session has changed it meanwhile.
    TreeImage commonTree() {
        return Eventually.yields(
                "all servers have the same tree", () -> Optional.of(Agreement.assertSameTrees(ensemble)));
    }
}

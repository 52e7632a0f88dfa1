package io.quorate.acceptance.life;

import static io.quorate.acceptance.harness.Histories.topOf;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Agreement;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.harness.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A sample of the simulation's table of directories, on real servers and beside ZooKeeper.
@Tag("long")
final class DirectoryTableTest extends OnTestbed {
    @RegisterExtension
    static final Testbed shared = new Testbed();

    private static final Pattern ZNODE = Pattern.compile("(?<=/)[a-zA-Z]+-(\\d|damaged|last)");
    private static final Pattern ADVICE = Pattern.compile("--keep-members|quorate rejoin");
    private static final Pattern RECOVER = Pattern.compile(
            "stop (?:server (\\d)|the server whose data you need), run quorate recover ZOO_CFG ([-a-z ]+) there");
    private static final Pattern REJOIN =
            Pattern.compile("To keep the data (?:of 1|that is served), run quorate rejoin ([\\d ]+)");

    /// ZooKeeper does not say that it waits.
    private static final Duration ZOOKEEPER_PATIENCE = Duration.ofSeconds(8);

    private static SourceDirectories sources;

    @BeforeAll
    static void prepare() throws Exception {
        sources = new SourceDirectories(shared);
    }

    /// @param order a server that is named again is emptied before that start
    /// @param reason a part of what the servers say while they wait; null if they form by themselves
    /// @param served a znode that they serve in the end; null for an empty tree
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            standalone empty empty                 | 231  |                     | standalone-last
            standalone empty empty                 | 123  |                     | standalone-last
            zookeeperAlone empty empty             | 231  |                     | zookeeperAlone-last
            zookeeperAlone empty absent            | 12   | missing voters (3)  | zookeeperAlone-last
            standalone standalone standalone       | 123  |                     | standalone-last
            empty empty own                        | 3123 |                     | own-last
            empty empty own                        | 3132 |                     |
            other empty empty                      | 123  |                     | other-last
            other empty empty                      | 321  |                     | other-last
            zookeeper empty empty                  | 321  |                     | zookeeper-last
            older absent older                     | 13   | missing voters (2)  | own-3
            older older older                      | 132  |                     | own-3
            older empty empty                      | 213  |                     | own-1
            own older empty                        | 123  |                     | own-last
            own own older                          | 321  |                     | own-last
            own empty absent                       | 12   | missing voters (3)  | own-last
            own neighbor neighbor                  | 231  |                     | own-last
            neighbor empty older                   | 123  |                     | own-last
            own own other                          | 123  | that is served      | own-last
            own own other                          | 312  | that is served      | own-last
            own own standalone                     | 123  | that is served      | own-last
            zookeeper zookeeper standalone         | 123  | that is served      | zookeeper-last
            own other absent                       | 12   | missing voters (3)  | own-last
            other own empty                        | 123  | data of 1           | other-last
            standalone own other                   | 321  | data of 1           | standalone-last
            logsDeleted logsDeleted logsDeleted    | 123  |                     |
            logsDeleted logsDeleted own            | 123  |                     | own-last
            logsReplaced logsReplaced logsReplaced | 321  |                     | own-3
            logsReplaced own own                   | 123  |                     | own-last
            noLogDirectory own own                 | 123  |                     | own-last
            noLogDirectory own empty               | 213  |                     | own-last
            damaged damaged own                    | 312  |                     | own-last
            damaged empty empty                    | 231  | damaged files       | own-3
            damaged own absent                     | 21   | missing voters (3)  | own-last
            """)
    void theEnsembleFormsAndErasesNothing(String states, String order, @Nullable String reason, @Nullable String served)
            throws Exception {
        Set<String> withZooKeeper = servedByZooKeeper(states, order);
        Ensemble ensemble = layOut(Flavor.QUORATE, states);
        Map<Member, Set<String>> held = start(ensemble, order);
        List<Member> present = List.copyOf(held.keySet());
        if (reason != null) {
            followAdvice(ensemble, reason);
            present.stream().filter(member -> !member.alive()).forEach(Member::start);
        }
        ensemble.awaitServing();
        assertThat(ensemble.running()).hasSameElementsAs(present);
        Set<String> top = topOf(ensemble.leader());
        System.out.printf("%s, order %s: ZooKeeper serves %s, Quorate %s%n", states, order, withZooKeeper, top);
        assertThat(top).matches(names -> served == null ? names.isEmpty() : names.contains(served));
        if (served != null && held.values().stream().allMatch(withZooKeeper::containsAll)) {
            assertThat(top).as("ZooKeeper has lost nothing").containsAll(withZooKeeper);
        }
        for (Member member : present) {
            Set<String> had = held.getOrDefault(member, Set.of());
            assertThat(znodesInFiles(member)).as("the files of %s", member).containsAll(had);
            if (reason == null) {
                assertThat(member.ask("cond").contains("writes_lost"))
                        .as("%s reports a loss", member)
                        .isEqualTo(!top.containsAll(had));
            }
        }

        int acknowledged = SteadyWrites.killDuring(ensemble, "/later");
        present.forEach(Member::start);
        ensemble.awaitServing();
        assertThat(Agreement.assertSameTrees(ensemble).at("/later").stat().getVersion())
                .isGreaterThanOrEqualTo(acknowledged);
        assertThat(topOf(ensemble.leader())).containsAll(top);
    }

    /// Empty also if it does not form.
    private Set<String> servedByZooKeeper(String states, String order) throws Exception {
        Ensemble ensemble = layOut(Flavor.APACHE, states);
        var _ = start(ensemble, order);
        Set<String> top = Set.of();
        for (Member member : ensemble.running()) {
            top = member.mode().filter(mode -> mode.leads()).isPresent() ? topOf(member) : top;
        }
        ensemble.killAll();
        return top;
    }

    private Ensemble layOut(Flavor flavor, String states) throws IOException {
        Ensemble ensemble = SourceDirectories.withSeparateLogs(testbed.ensemble(3, flavor, SourceDirectories.SETTINGS));
        for (Member member : ensemble.members()) {
            sources.fill(member, states.split(" ", -1)[member.id() - 1]);
        }
        return ensemble;
    }

    /// Returns the znodes that each started server had in its files.
    private static Map<Member, Set<String>> start(Ensemble ensemble, String order) throws IOException {
        Map<Member, Set<String>> held = new TreeMap<>(Comparator.comparingInt(Member::id));
        for (int id : order.chars().map(digit -> digit - '0').toArray()) {
            Member member = ensemble.member(id);
            if (held.containsKey(member)) {
                member.kill();
                sources.fill(member, "empty");
            }
            held.put(member, znodesInFiles(member));
            member.start();
            Path location = member.versionTwo().resolve("logLocation");
            awaitStart(member);
            if (!member.alive() && member.lastLines().contains("`rm " + location + "`")) {
                Files.delete(location);
                member.start();
                awaitStart(member);
            }
            long giveUpNanos = System.nanoTime() + ZOOKEEPER_PATIENCE.toNanos();
            Eventually.holds(
                    member + " serves or waits",
                    () -> !member.alive()
                            || ensemble.running().size() < 2
                            || member.mode().isPresent()
                            || (member.flavor() == Flavor.QUORATE
                                    ? ADVICE.matcher(member.ask("cond")).find()
                                    : System.nanoTime() - giveUpNanos > 0));
        }
        return held;
    }

    private static void awaitStart(Member member) {
        Eventually.holds(
                member + " answers or ends",
                () -> !member.alive() || member.ask("ruok").equals("imok"));
    }

    /// Of several choices, it keeps the history of server 1.
    private void followAdvice(Ensemble ensemble, String reason) throws IOException {
        for (Member member : ensemble.running()) {
            Eventually.passes(
                    member + " logs why it waits",
                    () -> assertThat(member.log()).content().contains(reason).containsPattern(ADVICE));
        }
        String advice = ensemble.running().getLast().ask("cond");
        Matcher rejoin = REJOIN.matcher(advice);
        if (rejoin.find()) {
            for (String id : rejoin.group(1).split(" ", -1)) {
                Path config = ensemble.member(Integer.parseInt(id)).config();
                String _ = testbed.quorate("rejoin", id, "--config", config, "--wait", 0, "--yes")
                        .succeeded();
            }
            return;
        }
        Matcher recover = RECOVER.matcher(advice);
        assertThat(recover.find()).as(advice).isTrue();
        Member survivor = ensemble.member(recover.group(1) == null ? 1 : Integer.parseInt(recover.group(1)));
        survivor.kill();
        String _ = testbed.quorate("recover", survivor.config(), recover.group(2), "--yes")
                .succeeded();
    }

    /// In any log or snapshot, also those that are kept aside.
    private static Set<String> znodesInFiles(Member member) throws IOException {
        Set<String> names = new TreeSet<>();
        for (Path directory : List.of(member.versionTwo(), SourceDirectories.logsOf(member))) {
            try (Stream<Path> files = Files.exists(directory) ? Files.list(directory) : Stream.empty()) {
                for (Path file : files.filter(file -> file.toString().matches(".*(log|snapshot)\\.\\w+"))
                        .toList()) {
                    ZNODE.matcher(Files.readString(file, ISO_8859_1))
                            .results()
                            .map(MatchResult::group)
                            .forEach(names::add);
                }
            }
        }
        return names;
    }
}

package io.quorate.acceptance.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.harness.Eventually;
import io.quorate.harness.Mode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The servers of one ensemble, on loopback unless they have hosts of their own.
public final class Ensemble implements AutoCloseable {
    /// The servers' timing is as shipped. Only clients get a wider choice of session timeouts.
    private static final Map<String, String> SETTINGS = Map.of(
            "tickTime", "2000",
            "initLimit", "10",
            "syncLimit", "5",
            "minSessionTimeout", "1000",
            "maxSessionTimeout", "60000",
            "maxClientCnxns", "0",
            "clientPortAddress", "127.0.0.1",
            "admin.enableServer", "false",
            "4lw.commands.whitelist", "*");

    private final Plan plan;
    private final List<Member> members;
    private final @Nullable EnsembleProxies proxies;
    private final Duration syncLimit;

    /// The members of an ensemble.
    ///
    /// @param flavors of servers 1, 2, ...
    /// @param founders the size of the initial configuration; a later server's `zoo.cfg` lists the founders and
    /// itself
    /// @param observers the ids of the observers
    public record Plan(List<Flavor> flavors, int founders, Set<Integer> observers) {
        public Plan {
            flavors = List.copyOf(flavors);
            observers = Set.copyOf(observers);
        }

        /// All servers vote from the start.
        public Plan(List<Flavor> flavors) {
            this(flavors, flavors.size(), Set.of());
        }
    }

    /// Whether the traffic passes through {@link #proxies}, and how the servers find them.
    enum Network {
        DIRECT,
        DIRECT_BY_NAME,
        PROXIES_BY_PORT,
        PROXIES_BY_NAME
    }

    Ensemble(Path directory, Plan plan, Map<String, String> settings, Network network) {
        this.plan = plan;
        // All servers use the same `observerMasterPort`, so each needs its own address.
        boolean separateAddresses = settings.containsKey("observerMasterPort");
        var all = new ArrayList<Member>();
        for (Flavor flavor : plan.flavors()) {
            int id = all.size() + 1;
            String host = switch (network) {
                case DIRECT_BY_NAME -> "server-" + id + ".quorate.test";
                case PROXIES_BY_NAME -> "server-" + id;
                case DIRECT, PROXIES_BY_PORT -> "127.0.0." + (separateAddresses ? id : 1);
            };
            all.add(new Member(id, directory.resolve("server-" + id), flavor, host));
        }
        members = Collections.unmodifiableList(all);
        proxies = switch (network) {
            case DIRECT, DIRECT_BY_NAME -> null;
            case PROXIES_BY_PORT -> EnsembleProxies.byPort(members);
            case PROXIES_BY_NAME -> EnsembleProxies.byName(members);
        };
        var merged = new HashMap<>(SETTINGS);
        if (network == Network.DIRECT_BY_NAME) {
            merged.remove("clientPortAddress");
        }
        merged.putAll(settings);
        syncLimit = Duration.ofMillis(
                (long) Integer.parseInt(merged.get("tickTime")) * Integer.parseInt(merged.get("syncLimit")));
        try {
            for (Member member : members) {
                member.configure(linesFor(member), merged);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write configurations below " + directory, e);
        }
    }

    private List<String> linesFor(Member reader) {
        EnsembleProxies between = proxies;
        if (members.size() == 1) {
            return List.of();
        }
        return members.stream()
                .filter(member -> member.id() <= plan.founders() || member == reader)
                .map(member -> (between == null ? member.line() : between.line(reader, member))
                        + (plan.observers().contains(member.id()) ? ":observer" : ""))
                .toList();
    }

    /// Runs all servers as processes from their next start on; see {@link Member#asProcess}.
    public Ensemble asProcesses() {
        members.forEach(Member::asProcess);
        return this;
    }

    /// The proxies between the servers. Only for an ensemble from {@link Testbed#proxiedEnsemble}.
    public EnsembleProxies proxies() {
        return Objects.requireNonNull(proxies, "the ensemble has no proxies");
    }

    /// `syncLimit` as a duration.
    public Duration syncLimit() {
        return syncLimit;
    }

    public List<Member> members() {
        return members;
    }

    public Member member(int id) {
        return members.get(id - 1);
    }

    /// The client addresses of all members.
    public String connectString() {
        return connectString(members);
    }

    public static String connectString(List<Member> members) {
        return members.stream().map(Member::address).collect(Collectors.joining(","));
    }

    /// Starts all stopped servers and blocks until one leads and the others follow.
    public Ensemble start() {
        members.stream().filter(member -> !member.alive()).forEach(Member::start);
        awaitServing();
        // A server that was about to exit still counted as running, and was not restarted.
        for (Member member : members) {
            if (!member.alive()) {
                throw new AssertionError(member + " ended while others were started\n" + member.lastLines());
            }
        }
        return this;
    }

    /// Starts the ensemble from empty disks with server `id` as leader. That server has the highest id in the first
    /// quorum, and the others join later.
    public Ensemble startLedBy(int id) {
        int majority = (members.size() - plan.observers().size()) / 2 + 1;
        members.stream().limit(majority - 1).forEach(Member::start);
        if (id < majority) {
            throw new IllegalArgumentException("server " + id + " is not the largest of any majority");
        }
        member(id).start();
        awaitServing();
        if (leader().id() != id) {
            throw new AssertionError(leader() + " leads instead of " + member(id));
        }
        return start();
    }

    /// Blocks until every running server serves, and one of them leads.
    public void awaitServing() {
        for (Member member : running()) {
            Mode _ = member.awaitServing();
        }
        Eventually.holds("one server leads and all that run serve: " + running(), () -> {
            List<Mode> modes =
                    running().stream().flatMap(member -> member.mode().stream()).toList();
            long leaders = modes.stream().filter(Mode::leads).count();
            return leaders == 1 && modes.size() == running().size();
        });
    }

    public List<Member> running() {
        return members.stream().filter(Member::alive).toList();
    }

    /// Blocks until there is a leader.
    public Member leader() {
        return leaderAmong(members);
    }

    /// Blocks until one of these servers leads.
    public static Member leaderAmong(List<Member> members) {
        return Eventually.yields(
                "one of " + members + " leads",
                () -> members.stream().filter(member -> member.is(Mode.LEADER)).findFirst());
    }

    public List<Member> followers() {
        Member leader = leader();
        return running().stream().filter(member -> member != leader).toList();
    }

    /// The leader, or the follower with the lowest id. Blocks until there is a leader.
    public Member inRole(Mode role) {
        return role == Mode.LEADER ? leader() : followers().getFirst();
    }

    /// Asks for a handover until `successor` leads. A leader refuses while the successor is not in sync.
    public static void handOverTo(Member successor) {
        Eventually.passes(successor + " takes over", () -> {
            HttpResponse<String> response = Http.send(successor
                    .asOperator("/commands/leader_change?server=" + successor.id())
                    .POST(BodyPublishers.noBody()));
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            assertThat(successor.mode()).contains(Mode.LEADER);
        });
    }

    public List<Member> allExcept(Member excluded) {
        return members.stream().filter(member -> member != excluded).toList();
    }

    /// A rolling restart that adds a line to each `zoo.cfg`.
    public void restartEachWith(String line) throws IOException {
        for (Member member : members) {
            member.stop();
            member.configure(line);
            member.start();
            awaitServing();
        }
    }

    /// Kills all servers at the same time.
    public void killAll() {
        kill(members);
    }

    static void kill(List<Member> members) {
        members.forEach(Member::killWithoutWaiting);
        members.forEach(Member::kill);
    }

    /// Stops the servers one by one. The leader is last, to avoid an election.
    public void stop() {
        List<Member> byRole = running().stream()
                .sorted(Comparator.comparing(member -> member.is(Mode.LEADER)))
                .toList();
        byRole.forEach(Member::stop);
    }

    @Override
    public void close() {
        killAll();
        if (proxies != null) {
            proxies.close();
        }
    }
}

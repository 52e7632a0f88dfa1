package io.quorate.load;

import io.quorate.admin.Fields;
import io.quorate.admin.LoadReport;
import io.quorate.client.ServerAddress;
import io.quorate.conditions.ConditionQuery;
import io.quorate.conditions.ObservedState;
import io.quorate.probe.FourLetterWord;
import io.quorate.probe.Hosts;
import io.quorate.probe.Probe;
import io.quorate.probe.RunningServer;
import java.io.IOException;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// What one server reports about its clients, or why it reports nothing.
///
/// @param id null if it is unknown
/// @param address of its client port; null if it is unknown
public record ServerLoad(
        @Nullable Long id,
        @Nullable ServerAddress address,
        State state,
        @Nullable LoadReport report) {
    private static final int TIMEOUT_MILLIS = 3_000;
    private static final Pattern EARLIER_RELEASES = Pattern.compile("quorate-0\\.[1-3]\\.");
    private static final ConditionQuery CONDITIONS = new ConditionQuery();

    /// Whether a server reports and enforces.
    public enum State {
        REPORTS(""),
        ZOOKEEPER("It runs ZooKeeper, which enforces no rules and reports no clients. Migrate it."),
        EARLIER_RELEASE("It runs an earlier release, which enforces no rules and reports no clients. Upgrade it."),
        NOT_WHITELISTED("It enforces the rules. To see its clients, add load to its 4lw.commands.whitelist."),
        NOT_SERVING("It has no leader, and serves no clients."),
        DEDICATED_LEADER("It leads with leaderServes=no, so it has no clients."),
        TLS_FAILS("TLS with it fails. Check the key store and the trust store."),
        NO_REPLY("It does not reply."),
        NO_ADDRESS("Its line in the configuration names no client port.");

        private final String problem;

        State(String problem) {
            this.problem = problem;
        }

        /// Whole sentences, which the console translates.
        public String problem() {
            return problem;
        }
    }

    public static ServerLoad of(@Nullable ServerAddress address, LoadReport report) {
        return new ServerLoad(report.serverId(), address, State.REPORTS, report);
    }

    /// Blocks until the server has replied or timed out. Sends `load` only to servers that know it, as the others log
    /// a warning.
    public static ServerLoad ask(ServerAddress address, Probe probe) {
        RunningServer server = RunningServer.askBriefly(address, probe, TIMEOUT_MILLIS);
        return switch (ObservedState.of(server.isLooking() ? CONDITIONS.ask(server, probe) : server)) {
            case LEADER, FOLLOWER, OBSERVER, STANDALONE, READ_ONLY -> askServing(server, probe);
            case DEDICATED_LEADER -> missing(address, State.DEDICATED_LEADER);
            case LOOKING -> missing(address, State.NOT_SERVING);
            case REFUSES_TLS -> missing(address, State.TLS_FAILS);
            case CLOSES_CONNECTIONS, NOT_WHITELISTED, UNRECOGNIZED, TIMED_OUT, DOWN -> missing(address, State.NO_REPLY);
        };
    }

    private static ServerLoad askServing(RunningServer server, Probe probe) {
        ServerAddress address = server.address();
        if (!server.isQuorate()) {
            return missing(address, State.ZOOKEEPER);
        }
        if (EARLIER_RELEASES.matcher(server.version().orElse("")).find()) {
            return missing(address, State.EARLIER_RELEASE);
        }
        try {
            String reply = probe.ask(address, LoadReport.WORD, TIMEOUT_MILLIS);
            State otherwise = FourLetterWord.isNotAllowed(reply) ? State.NOT_WHITELISTED : State.NO_REPLY;
            return LoadReport.parse(reply).map(report -> of(address, report)).orElse(missing(address, otherwise));
        } catch (IOException ignored) {
            return missing(address, State.NO_REPLY);
        }
    }

    private static ServerLoad missing(ServerAddress address, State state) {
        return new ServerLoad(null, address, state, null);
    }

    boolean isAt(@Nullable ServerAddress other) {
        return address != null && other != null && Hosts.areSame(address, other);
    }

    public boolean hidesLogins() {
        return report != null && report.hidesLogins();
    }

    /// Whether it is known to enforce the rules.
    public boolean enforces() {
        return state == State.REPORTS || state == State.NOT_WHITELISTED;
    }

    /// Whether it may have clients that it does not report.
    public boolean hasProblem() {
        return report == null && state != State.DEDICATED_LEADER;
    }

    Fields fields() {
        boolean known = enforces() || state == State.ZOOKEEPER || state == State.EARLIER_RELEASE;
        return new Fields()
                .with("id", id)
                .with("address", address)
                .with("state", state.name().toLowerCase(Locale.ROOT))
                .with("enforces", known ? Boolean.valueOf(enforces()) : null)
                .with("problem", hasProblem() ? state.problem() : null);
    }
}

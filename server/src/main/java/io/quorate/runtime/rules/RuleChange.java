package io.quorate.runtime.rules;

import io.quorate.admin.LoadReport;
import io.quorate.model.ControlCharacters;
import io.quorate.replica.fairness.ClientNames;
import io.quorate.replica.fairness.ClientRule;
import io.quorate.replica.fairness.ClientRule.Action;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// An operator's request to add a rule for a client, or to remove its rules.
///
/// @param action of the new rule; null for an undo
/// @param removed the client's rules that end with this change
/// @param seconds how long the new rule lasts; 0 for no end
public record RuleChange(String client, @Nullable Action action, Set<Action> removed, int rate, int seconds) {
    /// A server that lags, or whose clock is ahead, must still see the rule.
    private static final int CLOSE_SECONDS = 300;

    private static final Set<Action> UNDOABLE = Set.of(Action.DRY_RUN, Action.LIMIT, Action.REFUSE);

    /// Reads the parameters of the HTTP command. Rejects unknown ones: a mistyped `seconds` would make a rule endless.
    public static RuleChange parse(Map<String, String> parameters) throws RuleException {
        Map<String, String> rest = new TreeMap<>(parameters);
        String name = Objects.requireNonNullElse(rest.remove("action"), "");
        Action action = LoadReport.action(name).orElse(null);
        if (action == null && !name.equals("undo")) {
            throw invalid("The action is '" + name + "'; expected limit, dry_run, close, refuse or undo.");
        }
        String client = client(Objects.requireNonNullElse(rest.remove("client"), ""));
        RuleChange change = switch (action) {
            case null -> new RuleChange(client, null, undone(rest.remove("only")), 0, 0);
            case CLOSE -> new RuleChange(client, action, Set.of(action), 0, CLOSE_SECONDS);
            case REFUSE -> new RuleChange(client, action, Set.of(action), 0, take("seconds", rest));
            case DRY_RUN, LIMIT ->
                new RuleChange(
                        client,
                        action,
                        EnumSet.of(Action.DRY_RUN, action),
                        take("rate", rest),
                        rest.containsKey("seconds") ? take("seconds", rest) : 0);
        };
        rest.remove("token");
        if (!rest.isEmpty()) {
            throw invalid("The action " + name + " has no parameter " + String.join(", ", rest.keySet()) + ".");
        }
        return change;
    }

    private static Set<Action> undone(@Nullable String only) throws RuleException {
        if (only == null) {
            return UNDOABLE;
        }
        return Set.of(LoadReport.action(only.replace('-', '_'))
                .filter(UNDOABLE::contains)
                .orElseThrow(() -> invalid("Cannot undo '" + only + "'; expected limit, dry-run or refuse.")));
    }

    private static int take(String name, Map<String, String> parameters) throws RuleException {
        String value = Objects.requireNonNullElse(parameters.remove(name), "");
        if (!value.matches("[1-9]\\d{0,8}")) {
            throw invalid("The value of " + name + " is '" + value + "'; expected a number from 1 to 999999999.");
        }
        return Integer.parseInt(value);
    }

    /// Returns the name that {@link ClientNames} gives to this client.
    private static String client(String text) throws RuleException {
        String address = address(text.replaceFirst("^ip:", ""));
        if (address != null) {
            return ClientNames.ofAddress(address);
        }
        if (text.matches("(?s)digest:.*:.*")) {
            throw invalid("Name the client as digest:USER, without a password or hash.");
        }
        if (ClientNames.isHidden(text)) {
            throw invalid(text + " stands for all logins whose names a server hides. To see the names, run quorate"
                    + " clients on that server's host, or as the super user.");
        }
        String printable = ControlCharacters.escape(text);
        if (!text.matches("(?!ip:)[A-Za-z][^:]*:.*")
                || !printable.equals(text)
                || text.length() > ClientNames.MAX_CHARS) {
            throw invalid(
                    "The client is '" + printable
                            + "'; expected one IP address without a port, or a name such as sasl:kafka, digest:alice or x509:CN=solr.");
        }
        return text;
    }

    /// Null unless `text` is an IP address. Never asks the DNS, which is not used for text in brackets.
    private static @Nullable String address(String text) {
        String bare = text.replaceFirst("^\\[(.*)]$", "$1").replaceFirst("%.*", "");
        try {
            // An IPv4-mapped address is returned as IPv4.
            return InetAddress.getAllByName((bare.matches("[\\d.]+\\.\\d+") ? "[::ffff:" : "[") + bare + "]")[0]
                    .getHostAddress();
        } catch (UnknownHostException ignored) {
            return null;
        }
    }

    private static RuleException invalid(String sentence) {
        return new RuleException(400, sentence);
    }

    /// Returns the rules after this change, without those that have ended.
    List<ClientRule> applyTo(List<ClientRule> stored, long nowMillis) throws RuleException {
        List<ClientRule> rules = new ArrayList<>(stored);
        rules.removeIf(rule -> rule.hasEnded(nowMillis));
        boolean found = rules.removeIf(rule -> rule.client().equals(client) && removed.contains(rule.action()));
        if (action != null) {
            rules.add(new ClientRule(action, client, rate, nowMillis, seconds == 0 ? 0 : nowMillis + seconds * 1000L));
        } else if (!found) {
            throw new RuleException(404, "There is no such rule to undo for " + client + ".");
        }
        if (rules.size() > ClientRule.MAX_RULES) {
            throw new RuleException(409, "There are " + ClientRule.MAX_RULES + " rules already. Undo one first.");
        }
        return rules;
    }

    /// For logs, such as `limit 100/s for 60 s`.
    String text() {
        String name = action != null
                ? action.name()
                : removed.size() == 1 ? "undo " + removed.iterator().next() : "undo";
        return name.toLowerCase(Locale.ROOT)
                + (rate == 0 ? "" : " " + rate + "/s")
                + (seconds == 0 || action == Action.CLOSE ? "" : " for " + seconds + " s");
    }
}

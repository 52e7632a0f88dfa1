package io.quorate.teams;

import static io.quorate.model.ShellWord.quoted;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.admin.users.TeamUsage;
import io.quorate.client.Client;
import io.quorate.client.Failure;
import io.quorate.command.CommandException;
import io.quorate.command.PrintableText;
import io.quorate.command.Subcommand;
import io.quorate.model.users.ProtectedSubtree;
import io.quorate.model.users.User;
import io.quorate.subtree.Calls;
import io.quorate.tree.Quota;
import io.quorate.tree.QuotaText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The limits of a team: a hard quota for its subtree, and a rule for its user.
final class LimitOptions {
    private static final Pattern AMOUNT = Pattern.compile("([1-9]\\d{0,8})(?:([KMG])(?:I?B)?)?");
    private static final long NONE = -1;

    @Option(names = "--znodes", paramLabel = "N", description = "The most znodes in the subtree, or none.")
    private @Nullable String znodes;

    @Option(names = "--bytes", paramLabel = "SIZE", description = "The most data in the subtree, such as 50M, or none.")
    private @Nullable String bytes;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "The most requests per second of the user on each server, or none.")
    private @Nullable String rate;

    boolean isEmpty() {
        return znodes == null && bytes == null && rate == null;
    }

    /// @throws CommandException if a value is invalid, or another quota is in the way
    void check(String root, TeamUsage usage) {
        var _ = List.of(amount("--znodes", znodes, 1000), amount("--bytes", bytes, 1024), amount("--rate", rate, 1000));
        for (String other : usage.quotas()) {
            if ((znodes != null || bytes != null)
                    && !other.equals(root)
                    && (ProtectedSubtree.isWithin(other, root) || ProtectedSubtree.isWithin(root, other))) {
                throw new CommandException(PrintableText.of(other
                        + " has a quota, and quotas cannot nest. As an administrator, run: quorate shell delquota "
                        + quoted(other)));
            }
        }
    }

    private static long amount(String option, @Nullable String text, long unit) {
        if (text == null || text.equals("none")) {
            return NONE;
        }
        Matcher parts = AMOUNT.matcher(text.toUpperCase(Locale.ROOT));
        if (!parts.matches()) {
            throw new CommandException(
                    option + " is '" + PrintableText.of(text) + "'; expected a number, such as 500 or 50K, or none.",
                    Subcommand.INVALID);
        }
        return Long.parseLong(parts.group(1))
                * Math.powExact(unit, parts.group(2) == null ? 0 : "KMG".indexOf(parts.group(2)) + 1);
    }

    void apply(Administration servers, ProtectedSubtree subtree) throws InterruptedException {
        if (znodes != null || bytes != null) {
            setQuota(servers, subtree.root());
        }
        if (rate != null) {
            String client = User.SCHEME + ":" + subtree.team();
            long perSecond = amount("--rate", rate, 1000);
            servers.changeRule(
                    perSecond == NONE
                            ? Map.of("action", "undo", "client", client, "only", "limit")
                            : Map.of("action", "limit", "client", client, "rate", Long.toString(perSecond)));
        }
    }

    private void setQuota(Administration servers, String root) throws InterruptedException {
        TeamUsage.Subtree now = servers.usage().subtrees().stream()
                .filter(one -> one.path().equals(root))
                .findFirst()
                .orElseThrow();
        Client client = servers.client();
        QuotaText limits = Calls.awaitUnless(Failure.NO_NODE, client.getData(Quota.limitsPath(root), false))
                .map(stored -> QuotaText.parse(stored.data()))
                .orElse(new QuotaText(new TreeMap<>()));
        if (znodes != null) {
            limits = limits.with(
                    "countHardLimit",
                    above(now.znodes(), limits.countHardLimit(), "--znodes", amount("--znodes", znodes, 1000)));
        }
        if (bytes != null) {
            limits = limits.with(
                    "byteHardLimit",
                    above(now.bytes(), limits.byteHardLimit(), "--bytes", amount("--bytes", bytes, 1024)));
        }
        MissingZnodes.create(client, Quota.limitsPath(root), limits.toBytes());
        Client.await(client.setData(Quota.limitsPath(root), limits.toBytes(), Client.ANY_VERSION));
        // Servers count the usage when this znode is created.
        MissingZnodes.create(client, Quota.usagePath(root), "count=0,bytes=0".getBytes(UTF_8));
    }

    /// A team that uses its reserve is above its former limit.
    private static long above(long used, long former, String option, long limit) {
        if (limit != NONE && limit != former && limit < used) {
            throw new CommandException(
                    "No limit was changed: " + option + " is below the " + used + " that the team uses.");
        }
        return limit;
    }
}

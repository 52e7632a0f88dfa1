package io.quorate.shell.commands;

import io.quorate.client.CreateMode;
import io.quorate.command.CommandException;
import io.quorate.protocol.txn.Txn;
import io.quorate.shell.session.Arguments;
import io.quorate.shell.session.ShellSession;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The kind of a new znode, from the flags `-s`, `-e`, `-c` and `-t`.
final class CreateModes {

    private static final Pattern TTL = Pattern.compile("(\\d{1,13})(ms|s|m|h|d)?");
    private static final Map<String, Long> UNITS =
            Map.of("ms", 1L, "s", 1000L, "m", 60_000L, "h", 3_600_000L, "d", 86_400_000L);

    private CreateModes() {}

    static CreateMode of(Arguments arguments, ShellSession shell) {
        boolean ephemeral = arguments.has("e");
        boolean sequential = arguments.has("s");
        boolean container = arguments.has("c");
        boolean ttl = arguments.has("t");
        if (shell.isZkCli() && container && (ephemeral || sequential)) {
            throw new CommandException(
                    "-c cannot be combined with -s or -e. Containers cannot be ephemeral or sequential.");
        }
        if (shell.isZkCli() && ttlMillis(arguments, shell) > 0 && (ephemeral || container)) {
            throw new CommandException(
                    "TTLs cannot be used with " + (ephemeral ? "Ephemeral" : "Container") + " znodes");
        }
        if ((container && (ephemeral || sequential || ttl)) || (ttl && ephemeral)) {
            throw new CommandException(
                    "A znode is either ephemeral (-e), a container (-c) or has a TTL (-t); a container has no number (-s).");
        }
        if (ttl) {
            return sequential ? CreateMode.PERSISTENT_SEQUENTIAL_WITH_TTL : CreateMode.PERSISTENT_WITH_TTL;
        }
        if (container) {
            return CreateMode.CONTAINER;
        }
        if (ephemeral) {
            return sequential ? CreateMode.EPHEMERAL_SEQUENTIAL : CreateMode.EPHEMERAL;
        }
        return sequential ? CreateMode.PERSISTENT_SEQUENTIAL : CreateMode.PERSISTENT;
    }

    /// 0 without `-t`.
    static long ttlMillis(Arguments arguments, ShellSession shell) {
        String text = arguments.value("t");
        if (text == null) {
            return 0;
        }
        return shell.isZkCli() ? plainMillis(text) : millisWithUnit(text);
    }

    private static long plainMillis(String text) {
        long millis = Arguments.parse(text, Long::valueOf, "-t argument must be a long value");
        if (millis < 1 || millis > Txn.MAX_TTL_MILLIS) {
            throw new CommandException("ttl must be positive and cannot be larger than: " + Txn.MAX_TTL_MILLIS);
        }
        return millis;
    }

    /// Milliseconds, or a number with a unit.
    private static long millisWithUnit(String text) {
        Matcher matcher = TTL.matcher(text);
        long millis = 0;
        if (matcher.matches()) {
            long unit = UNITS.getOrDefault(matcher.group(2) == null ? "ms" : matcher.group(2), 1L);
            long number = Long.parseLong(matcher.group(1));
            millis = number > Txn.MAX_TTL_MILLIS / unit ? 0 : number * unit;
        }
        if (millis < 1 || millis > Txn.MAX_TTL_MILLIS) {
            throw new CommandException("-t is \"" + text + "\"; expected milliseconds, or a time such as 30s, 5m,"
                    + " 2h or 1d, up to 12725 days");
        }
        return millis;
    }
}

package io.quorate.simulation.reference;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Checks the txn of a reconfiguration. Errors that depend on the leader's state, such as a missing quorum or a
/// reconfiguration in progress, are always accepted.
final class Reconfigurations {
    static final String CONFIG = "/zookeeper/config";

    private static final String VERSION = "version";

    private static final Set<ErrorCode> LEADER_STATE_ERRORS = Set.of(
            ErrorCode.SESSION_MOVED,
            ErrorCode.SESSION_EXPIRED,
            ErrorCode.RECONFIG_IN_PROGRESS,
            ErrorCode.NEW_CONFIG_NO_QUORUM,
            ErrorCode.BAD_ARGUMENTS);

    private Reconfigurations() {}

    /// Returns the configuration with the higher version.
    static String newer(String one, String other) {
        return version(lines(one)) >= version(lines(other)) ? one : other;
    }

    private static long version(Map<String, String> lines) {
        return Long.parseLong(lines.getOrDefault(VERSION, "0"), 16);
    }

    /// @param known the active configuration
    static @Nullable String problemWith(
            Request.Reconfig asked, Requester requester, String known, TxnHeader header, Txn txn) {
        return switch (txn) {
            case Txn.Failed(ErrorCode error) ->
                mayFail(asked, requester, error) ? null : asked + " of " + requester + " failed with " + error;
            case Txn.SetData(OpCode type, String path, byte[] text, int version)
            when type == OpCode.RECONFIG && path.equals(CONFIG) && text != null && version == -1 ->
                isSuperUser(requester)
                        ? problemWith(asked, known, header, lines(new String(text, UTF_8)))
                        : requester + " may not do " + asked;
            default -> asked + " became " + DebugText.of(txn);
        };
    }

    private static boolean mayFail(Request.Reconfig asked, Requester requester, ErrorCode error) {
        return LEADER_STATE_ERRORS.contains(error)
                || (error == ErrorCode.BAD_VERSION && asked.configVersion() != -1)
                || (error == ErrorCode.NO_AUTH && !isSuperUser(requester));
    }

    /// Whether the caller is the simulation's super user.
    private static boolean isSuperUser(Requester requester) {
        return requester.identities().stream()
                .anyMatch(identity -> identity.scheme().equals("super")
                        || (identity.scheme().equals("digest") && identity.id().startsWith("super:")));
    }

    private static @Nullable String problemWith(
            Request.Reconfig asked, String known, TxnHeader header, Map<String, String> made) {
        Map<String, String> before = lines(known);
        if (!versionMatches(asked.configVersion(), version(before))) {
            return asked + " was done although the version was " + before.get(VERSION);
        }
        Map<String, String> wanted = new TreeMap<>();
        if (asked.newMembers() != null) {
            wanted.putAll(lines(asked.newMembers().replace(',', '\n')));
        } else {
            wanted.putAll(before);
            change(wanted, asked);
        }
        wanted.put(VERSION, Long.toHexString(header.zxid().value()));
        return wanted.equals(made) ? null : asked + " became " + made + " instead of " + wanted;
    }

    /// The first leader changes the initial configuration's version from 0 to the start of its epoch.
    private static boolean versionMatches(long asked, long known) {
        return asked == -1 || asked == known || (known == 0 && new Zxid(asked).isEpochStart());
    }

    private static void change(Map<String, String> lines, Request.Reconfig asked) {
        for (String leaving : parts(asked.leaving())) {
            lines.remove("server." + leaving);
        }
        for (String joining : parts(asked.joining())) {
            lines.putAll(lines(joining));
        }
    }

    private static String[] parts(@Nullable String list) {
        return list == null || list.isEmpty()
                ? new String[0]
                : list.toLowerCase(Locale.ROOT).split(",", -1);
    }

    private static Map<String, String> lines(String text) {
        Map<String, String> lines = new TreeMap<>();
        text.lines().filter(line -> !line.isBlank()).forEach(line -> {
            int equals = line.indexOf('=');
            lines.put(
                    line.substring(0, equals).strip(),
                    line.substring(equals + 1).strip());
        });
        return lines;
    }
}

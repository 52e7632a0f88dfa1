package io.quorate.zab.quorum;

import io.quorate.model.ServerId;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Parses the `server.<id>`, `group.<id>`, `weight.<id>` and `version` lines of an ensemble configuration, from
/// files, from other servers and from reconfig requests.
public final class ConfigLines {
    private static final String VERSION = "version";
    private static final int HEXADECIMAL = 16;

    private final SortedMap<ServerId, Member> members = new TreeMap<>();
    private final SortedMap<Long, SortedSet<ServerId>> groups = new TreeMap<>();
    private final SortedMap<ServerId, Long> weights = new TreeMap<>();
    private boolean grouped;
    private long version;

    private ConfigLines() {}

    /// Whether `key` names a server, group or weight.
    public static boolean isMembership(String key) {
        return key.startsWith("server.") || key.startsWith("group") || key.startsWith("weight");
    }

    /// Parses a text of `key=value` lines; keys of other settings are errors. If a key occurs twice, the last
    /// value wins.
    public static EnsembleConfig parse(String text) throws MalformedConfigException {
        Map<String, String> entries = new TreeMap<>();
        for (String raw : text.split("\n", -1)) {
            String line = raw.strip();
            if (line.isEmpty() || line.startsWith("#") || line.startsWith("!")) {
                continue;
            }
            int equals = line.indexOf('=');
            String key = equals < 0 ? line : line.substring(0, equals).strip();
            if (equals < 0 || (!isMembership(key) && !key.equals(VERSION))) {
                throw new MalformedConfigException("Unrecognised parameter: " + key
                        + "; expected server.<id>=..., group.<id>=... or" + " weight.<id>=...");
            }
            entries.put(key, line.substring(equals + 1).strip().replace("\\:", ":"));
        }
        return of(entries);
    }

    /// Builds a configuration from the membership keys and the version in `entries`, and ignores all other keys.
    public static EnsembleConfig of(Map<String, String> entries) throws MalformedConfigException {
        ConfigLines lines = new ConfigLines();
        for (Map.Entry<String, String> entry : entries.entrySet()) {
            lines.parseEntry(entry.getKey(), entry.getValue());
        }
        return new EnsembleConfig(lines.members, lines.groups(), lines.version);
    }

    private void parseEntry(String key, String value) throws MalformedConfigException {
        if (key.startsWith("server.")) {
            Member member = ServerLine.parse(key, value);
            if (members.put(member.server(), member) != null) {
                throw new MalformedConfigException(
                        "server." + member.server() + " is named twice: expected one line for each server");
            }
        } else if (key.startsWith("group")) {
            grouped = true;
            group(key, value);
        } else if (key.startsWith("weight")) {
            grouped = true;
            long weight = number(key, value, "a weight, 0 or more");
            weights.put(new ServerId(suffix(key)), weight);
        } else if (key.equals(VERSION)) {
            version = version(value);
        }
    }

    private void group(String key, String value) throws MalformedConfigException {
        SortedSet<ServerId> servers = new TreeSet<>();
        // Loops in configuration templates often leave a trailing colon.
        for (String part : value.replaceAll(":+$", "").split(":", -1)) {
            ServerId server = new ServerId(number(key, part.strip(), "server ids separated by colons"));
            if (!servers.add(server) || groups.values().stream().anyMatch(other -> other.contains(server))) {
                throw new MalformedConfigException("Server " + server + " is in multiple groups; expected it in one");
            }
        }
        groups.put(suffix(key), servers);
    }

    private @Nullable WeightedGroups groups() throws MalformedConfigException {
        if (!grouped) {
            return null;
        }
        WeightedGroups weightedGroups = new WeightedGroups(groups, weights);
        for (Member member : members.values()) {
            if (member.votes() && !weightedGroups.contains(member.server())) {
                throw new MalformedConfigException("Server " + member.server()
                        + " is not in a group: if groups are defined, every participant must be in one");
            }
        }
        return weightedGroups;
    }

    private static long suffix(String key) throws MalformedConfigException {
        return number(key, key.substring(key.indexOf('.') + 1), "a number after the dot");
    }

    private static long number(String key, String text, String expected) throws MalformedConfigException {
        return nonNegative(text, key + " says '" + text + "', expected " + expected);
    }

    static long nonNegative(String text, String otherwise) throws MalformedConfigException {
        try {
            long number = Long.parseLong(text);
            if (number >= 0) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Reported below, like a negative number.
        }
        throw new MalformedConfigException(otherwise);
    }

    /// @param text hexadecimal, without a prefix
    public static long version(String text) throws MalformedConfigException {
        try {
            return Long.parseUnsignedLong(text, HEXADECIMAL);
        } catch (NumberFormatException e) {
            throw new MalformedConfigException("The version " + text + " is not a hexadecimal number");
        }
    }
}

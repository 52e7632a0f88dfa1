package io.quorate.doctor.checks;

import io.quorate.command.Sentences;
import io.quorate.doctor.findings.Findings;
import io.quorate.installation.ConfiguredServer;
import io.quorate.probe.ServerEntry;
import io.quorate.runtime.configuration.ServerConfig;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/// Checks each list of servers, and that all configurations have the same.
public final class ServerListCheck {
    /// Settings that should be the same on all servers.
    private static final List<String> SHARED = List.of(
            "tickTime",
            "initLimit",
            "syncLimit",
            "leaderTimeoutMillis",
            "maxClientHoldMillis",
            "minSessionTimeout",
            "maxSessionTimeout",
            "jute.maxbuffer",
            "jute.maxbuffer.extrasize",
            "extendedTypesEnabled",
            "localSessionsEnabled",
            "localSessionsUpgradingEnabled",
            "skipACL",
            "hardened",
            "enforce.auth.enabled",
            "enforce.auth.schemes",
            "DigestAuthenticationProvider.digestAlg",
            "digest.enabled",
            "closeSessionTxn.enabled",
            "reconfigEnabled",
            "standaloneEnabled",
            "sslQuorum");

    private ServerListCheck() {}

    public static void check(List<ConfiguredServer> configurations, Findings findings) {
        Map<String, ConfiguredServer> seen = new LinkedHashMap<>();
        for (ConfiguredServer configured : configurations) {
            if (seen.putIfAbsent(list(configured), configured) == null
                    && !configured.servers().isEmpty()) {
                voters(configured, findings.at(configured.name()));
                addresses(configured, findings.at(configured.name()));
                ports(configured, findings.at(configured.name()));
            }
        }
        List<ConfiguredServer> withEntries = configurations.stream()
                .filter(configured -> !configured.entries().isEmpty())
                .toList();
        withEntries.stream()
                .filter(ConfiguredServer::isBufferOnlyInFile)
                .forEach(configured -> buffer(configured, findings.at(configured.name())));
        for (int i = 1; i < withEntries.size(); i++) {
            compare(withEntries.getFirst(), withEntries.get(i), findings);
        }
        directories(withEntries, findings);
    }

    /// Only for ensembles: a standalone server has no others to disagree with.
    private static void buffer(ConfiguredServer configured, Findings.Place findings) {
        if (configured.isEnsemble()) {
            String bytes = configured.setting("jute.maxbuffer", "");
            findings.note(
                    "jute.maxbuffer=" + bytes
                            + " is in the file, where ZooKeeper's servers do not read it. While one of"
                            + " them belongs to the ensemble, txns that it cannot read are refused.",
                    "Where ZooKeeper's servers take part, set -Djute.maxbuffer=" + bytes
                            + " in SERVER_JVMFLAGS on every server.");
        }
    }

    private static String list(ConfiguredServer configured) {
        return configured.servers().stream().map(ServerEntry::text).collect(Collectors.joining("\n"));
    }

    private static void voters(ConfiguredServer configured, Findings.Place findings) {
        long voters = configured.voters();
        ServerConfig config = configured.config();
        // The groups may be in a dynamic file.
        if ((config != null && config.membership().configurations().current().groups() != null)
                || configured.entries().keySet().stream().anyMatch(key -> key.startsWith("group."))) {
            // With groups, the number of voters is not what counts.
            return;
        }
        if (voters == 1) {
            findings.note(
                    "The list names one voter: when it fails, the service is down.",
                    "Three voters survive the failure of one.");
        } else if (voters == 2 && !configured.setting("oraclePath", "").isEmpty()) {
            findings.note(
                    "The list names two voters, and an oracle says which of them may go on alone: clients lose writes"
                            + " if it errs.",
                    "Read in docs/ensemble.md which rules the oracle must follow, or add a third server in its place.");
        } else if (voters == 2) {
            findings.warning(
                    "The list names two voters: when either fails, the service is down, so it fails more often than a"
                            + " standalone server.",
                    "Add a third voter. " + howToChange(configured));
        } else if (voters % 2 == 0) {
            findings.warning(
                    "The list names " + voters + " voters, which survive no more failures than " + (voters - 1)
                            + " would: " + (voters / 2 - 1) + ".",
                    "Add a voter or remove one. " + howToChange(configured));
        }
    }

    /// With reconfiguration, the ensemble overwrites lists that were edited by hand.
    static String howToChange(ConfiguredServer configured) {
        return configured.sets("reconfigEnabled", "true")
                ? "Use reconfig, and do not edit the server.N lines: see docs/lifecycle.md."
                : "Add or remove only one server.N line at a time, and then restart the servers one by one: see"
                        + " docs/lifecycle.md.";
    }

    private static void addresses(ConfiguredServer configured, Findings.Place findings) {
        String local = Sentences.list(
                configured.servers().stream().filter(ServerEntry::isLoopback).map(ServerEntry::text));
        boolean loopback = !local.isEmpty();
        if (loopback && !configured.servers().stream().allMatch(ServerEntry::isLoopback)) {
            findings.error(
                    "Some servers have an address of this machine only ("
                            + local
                            + "), others do not: other machines cannot reach the first.",
                    "Use names that all machines can resolve.");
        } else if (loopback && configured.voters() > 1) {
            findings.note("All servers are on this machine, and fail together with it.", "");
        }
    }

    private static void ports(ConfiguredServer configured, Findings.Place findings) {
        Map<String, String> users = new HashMap<>();
        for (ServerEntry server : configured.servers()) {
            portsByPurpose(server).forEach((purpose, port) -> {
                String address = server.host() + ":" + port;
                String user = "server." + server.id() + "'s " + purpose;
                String other = users.putIfAbsent(address, user);
                if (other != null) {
                    findings.error(
                            address + " is both " + other + " and " + user + ": only one of them can have it.",
                            "Give each a port of its own.");
                }
            });
        }
    }

    private static Map<String, Integer> portsByPurpose(ServerEntry server) {
        Map<String, Integer> ports = new LinkedHashMap<>();
        ports.put("quorum port", server.quorumPort());
        ports.put("election port", server.electionPort());
        portOf(server.clientAddress()).ifPresent(port -> ports.put("client port", port));
        portOf(server.secureClientAddress()).ifPresent(port -> ports.put("port for TLS clients", port));
        return ports;
    }

    private static OptionalInt portOf(String address) {
        String digits = address.substring(address.lastIndexOf(':') + 1);
        return digits.matches("\\d{1,5}") ? OptionalInt.of(Integer.parseInt(digits)) : OptionalInt.empty();
    }

    private static void compare(ConfiguredServer one, ConfiguredServer other, Findings findings) {
        String difference = difference(one, other);
        if (!difference.isEmpty()) {
            findings.error(
                    other.name(),
                    "Its list of servers differs from that in " + one.name() + ": " + difference
                            + ". Servers that count different voters can elect two leaders.",
                    "Make the lists the same. " + howToChange(other));
        }
        for (String key : SHARED) {
            String here = other.setting(key, "not set");
            String there = one.setting(key, "not set");
            if (!here.equals(there)) {
                findings.warning(
                        other.name(),
                        key + " is " + here + " here and " + there + " in " + one.name() + ".",
                        "Use the same value on all servers.");
            }
        }
    }

    /// The first difference between the lists; empty if there is none.
    private static String difference(ConfiguredServer one, ConfiguredServer other) {
        Map<Long, ServerEntry> there = new HashMap<>();
        one.servers().forEach(server -> there.put(server.id(), server));
        for (ServerEntry server : other.servers()) {
            ServerEntry counterpart = there.remove(server.id());
            if (counterpart == null) {
                return server.text() + " is only here";
            }
            if (!counterpart.text().equals(server.text())
                    && !isOwnWildcard(other, server, counterpart)
                    && !isOwnWildcard(one, counterpart, server)) {
                return server.text() + " is " + counterpart.text() + " there";
            }
        }
        return there.isEmpty() ? "" : there.values().iterator().next().text() + " is only there";
    }

    /// In containers, a server often has 0.0.0.0 in its own line, where the others have its host name.
    private static boolean isOwnWildcard(ConfiguredServer configured, ServerEntry line, ServerEntry counterpart) {
        ServerConfig config = configured.config();
        return config != null
                && config.membership().self().value() == line.id()
                && line.text()
                        .replace("=0.0.0.0:", "=" + counterpart.host() + ":")
                        .equals(counterpart.text());
    }

    /// Configurations from different machines may name the same directories; those of one machine must not.
    private static void directories(List<ConfiguredServer> configurations, Findings findings) {
        Map<String, ConfiguredServer> owners = new HashMap<>();
        for (ConfiguredServer configured : configurations) {
            boolean together = configured.servers().stream().allMatch(ServerEntry::isLoopback);
            if (configured.data() == null || !together) {
                continue;
            }
            ConfiguredServer other = owners.putIfAbsent(
                    configured.data().toAbsolutePath().normalize().toString(), configured);
            if (other != null) {
                findings.error(
                        configured.name(),
                        "It names the same dataDir as " + other.name() + ", " + configured.data()
                                + ": only one server can use a directory.",
                        "Give each server a directory of its own.");
            }
        }
    }
}

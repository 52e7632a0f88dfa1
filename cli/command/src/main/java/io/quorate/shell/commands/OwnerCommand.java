package io.quorate.shell.commands;

import io.quorate.admin.Fields;
import io.quorate.client.Client;
import io.quorate.client.ConnectString;
import io.quorate.client.RequestException;
import io.quorate.client.ServerAddress;
import io.quorate.command.CommandException;
import io.quorate.model.Stat;
import io.quorate.probe.ConnectionLine;
import io.quorate.probe.FourLetterWord;
import io.quorate.probe.Probe;
import io.quorate.probe.RunningServer;
import io.quorate.probe.ServerEntry;
import io.quorate.shell.format.DataText;
import io.quorate.shell.format.TimeText;
import io.quorate.shell.session.Arguments;
import io.quorate.shell.session.Command;
import io.quorate.shell.session.ExitCode;
import io.quorate.shell.session.ShellSession;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// `who`: shows the client that owns an ephemeral znode. Requires that the servers allow `cons` or `sess`.
final class OwnerCommand {
    private static final int TIMEOUT_MILLIS = 3000;
    private static final Pattern SESSION = Pattern.compile("0x[0-9a-fA-F]{1,16}");

    private OwnerCommand() {}

    static List<Command> all() {
        return List.of(Command.named("who", "path|session")
                .examples("who /locks/lock-1", "who 0x100000a1b2c0000")
                .does("show which client owns an ephemeral znode or has a session", OwnerCommand::run));
    }

    private static void run(Arguments arguments, ShellSession shell) throws InterruptedException {
        String session = SESSION.matcher(arguments.word(0)).matches()
                ? arguments.word(0).toLowerCase(Locale.ROOT)
                : owner(arguments.path(0), shell);
        List<String> silent = new ArrayList<>();
        List<ServerEntry> members = members(shell);
        Set<ServerAddress> servers = servers(members, shell);
        if (servers.size() < members.size()) {
            silent.add("the client ports of some members are unknown: name all " + members.size()
                    + " servers in --server");
        }
        for (ServerAddress server : servers) {
            try {
                String reply = connections(server, session, shell.probe());
                if (FourLetterWord.isNotAllowed(reply)) {
                    silent.add(server + " does not allow cons (4lw.commands.whitelist)");
                }
                Optional<ConnectionLine> owner = ConnectionLine.in(reply)
                        .filter(line -> session.equals(line.fields().get("sid")))
                        .findFirst();
                if (owner.isPresent()) {
                    print(session, owner.get(), server, shell);
                    return;
                }
            } catch (IOException e) {
                silent.add(server + ": " + e.getMessage());
            }
        }
        String text = "Session " + session + " has no connection at present.";
        if (!silent.isEmpty()) {
            text = "Session " + session + " was not found, as not all servers tell their connections:"
                    + System.lineSeparator() + "  " + String.join(System.lineSeparator() + "  ", silent);
        }
        throw new CommandException(text, silent.isEmpty() ? ExitCode.FAILED : ExitCode.INCOMPLETE);
    }

    private static String owner(String path, ShellSession shell) throws InterruptedException {
        Stat stat = shell.await(shell.client().getData(path, false)).stat();
        if (stat.ephemeralOwner() == 0) {
            throw new CommandException(path + " is not ephemeral, so no session owns it.");
        }
        return "0x" + Long.toHexString(stat.ephemeralOwner());
    }

    /// The reply to `cons` or, if only that is allowed, to `sess`.
    private static String connections(ServerAddress server, String session, Probe probe) throws IOException {
        String all = probe.ask(server, "cons", TIMEOUT_MILLIS);
        if (!FourLetterWord.isNotAllowed(all)) {
            return all;
        }
        RunningServer running = RunningServer.askBriefly(server, probe, TIMEOUT_MILLIS);
        byte[] id = ByteBuffer.allocate(Long.BYTES)
                .putLong(Long.parseUnsignedLong(session.substring(2), 16))
                .array();
        String word = "sess" + new String(id, StandardCharsets.ISO_8859_1);
        // ZooKeeper logs a warning for this word, and earlier releases close the connection.
        String one = running.isQuorate()
                ? running.askAlso(word, probe, TIMEOUT_MILLIS).reply(word)
                : "";
        return one.isEmpty() ? all : one;
    }

    private static boolean hasOwnHost(ServerEntry member, List<ServerEntry> all) {
        return all.stream().filter(other -> other.host().equals(member.host())).count() == 1;
    }

    /// Empty for a standalone server, and if the configuration cannot be read.
    private static List<ServerEntry> members(ShellSession shell) throws InterruptedException {
        Client client = shell.client().unrooted();
        try {
            return ServerEntry.in(DataText.text(
                    shell.await(client.getData(EnsembleCommands.CONFIG, false)).data()));
        } catch (RequestException | IllegalArgumentException ignored) {
            return List.of();
        }
    }

    /// Returns the servers of the ensemble's configuration and of the connect string.
    static Set<ServerAddress> servers(ShellSession shell) throws InterruptedException {
        return servers(members(shell), shell);
    }

    private static Set<ServerAddress> servers(List<ServerEntry> entries, ShellSession shell) {
        Set<ServerAddress> servers = new LinkedHashSet<>();
        try {
            boolean secure = shell.probe().requiresTls();
            for (ServerEntry entry : entries) {
                String address = secure ? entry.secureClientAddress() : entry.clientAddress();
                if (entry.client().isEmpty() && hasOwnHost(entry, entries)) {
                    // Many configurations name no client ports, and have the same one on all machines.
                    address = String.valueOf(ConnectString.parse(shell.servers())
                            .servers()
                            .getFirst()
                            .port());
                }
                // An address without a host stands for the host of its server.
                String named = address.replaceFirst(
                        "^(0\\.0\\.0\\.0:)?(?=\\d+$)", Matcher.quoteReplacement(entry.host() + ":"));
                if (!named.equals(address)) {
                    // The client may know that host by another name.
                    servers.addAll(ConnectString.parse(shell.servers()).servers());
                }
                if (!named.isEmpty() && !named.startsWith("0.0.0.0:")) {
                    servers.add(ServerAddress.parse(named));
                }
            }
        } catch (IllegalArgumentException ignored) {
            // The servers of the connect string remain.
        }
        if (servers.isEmpty()) {
            servers.addAll(ConnectString.parse(shell.servers()).servers());
        }
        return servers;
    }

    private static void print(String session, ConnectionLine owner, ServerAddress server, ShellSession shell) {
        long since = Long.parseLong(owner.fields().getOrDefault("est", "0"));
        long timeoutMillis = Long.parseLong(owner.fields().getOrDefault("to", "0"));
        new Output(shell)
                .result(
                        String.join(
                                System.lineSeparator(),
                                "session  " + session + ", timeout " + timeoutMillis + " ms",
                                "client   " + owner.address(),
                                "server   " + server + ", connected since " + TimeText.of(since)),
                        new Fields()
                                .with("session", session)
                                .with("client", owner.address())
                                .with("server", server.toString())
                                .with("connectedSince", since)
                                .with("timeoutMillis", timeoutMillis));
    }
}

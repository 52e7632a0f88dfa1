package io.quorate.shell.commands;

import io.quorate.admin.Fields;
import io.quorate.client.Client;
import io.quorate.client.RequestException;
import io.quorate.command.CommandException;
import io.quorate.protocol.client.Response;
import io.quorate.shell.format.DataText;
import io.quorate.shell.format.JsonLine;
import io.quorate.shell.format.StatText;
import io.quorate.shell.session.Arguments;
import io.quorate.shell.session.Command;
import io.quorate.shell.session.Flag;
import io.quorate.shell.session.ShellSession;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The commands for the ensemble.
public final class EnsembleCommands {
    static final String CONFIG = "/zookeeper/config";

    private EnsembleCommands() {}

    static List<Command> all() {
        Flag stat = Flag.of("s", "show the stat too");
        return List.of(
                Command.named("config", "[-c] [-w] [-s]")
                        .flag("c", "only the version and the client addresses")
                        .flag("w", "leave a watch")
                        .flag(stat)
                        .examples("config -c")
                        .does("show the servers of the ensemble", EnsembleCommands::config),
                Command.named(
                                "reconfig",
                                "[-s] [-v version] [[-file path] | [-members serverID=host:port1:port2;port3[,...]*]] | [-add"
                                        + " serverId=host:port1:port2;port3[,...]]* [-remove serverId[,...]*]")
                        .words(0, 0)
                        .flag(stat)
                        .flag("v", "version", "only if the configuration has this version, in hexadecimal")
                        .flag("file", "path", "a file with the new list of servers")
                        .flag("members", "servers", "the new list of servers")
                        .flag("add", "servers", "servers to add, or to change")
                        .flag("remove", "ids", "servers to remove")
                        .examples("reconfig -add 'server.4=zk4.example.com:2888:3888;2181'", "reconfig -remove 4")
                        .does("change the servers of the ensemble", EnsembleCommands::reconfig),
                Command.named("sync", "path")
                        .examples("sync /")
                        .does(
                                "wait until the server of this session has caught up with the leader",
                                EnsembleCommands::sync));
    }

    private static void config(Arguments arguments, ShellSession shell) throws InterruptedException {
        Client client = shell.client().unrooted();
        Response.Data found = shell.await(client.getData(CONFIG, arguments.has("w")));
        String text = DataText.text(found.data());
        if (text.isBlank() && !shell.isZkCli() && !shell.printsJson()) {
            new Output(shell).note("This is a single server, not an ensemble.");
            return;
        }
        print(found, arguments.has("c") ? forClients(text) : text, arguments, shell);
    }

    /// @param text what is printed unless the shell prints JSON
    private static void print(Response.Data found, String text, Arguments arguments, ShellSession shell) {
        if (shell.printsJson()) {
            String config = DataText.text(found.data());
            List<String> servers =
                    config.lines().filter(line -> !line.startsWith("version=")).toList();
            shell.say(new Fields()
                    .with("servers", servers)
                    .with("version", version(config))
                    .with("stat", JsonLine.stat(found.stat())));
            return;
        }
        shell.out().println(text);
        if (arguments.has("s")) {
            shell.out().println(StatText.forZkCli(found.stat()));
        }
    }

    /// The version and the client address of each server. As in ZooKeeper, ports for TLS clients are not among them.
    public static String forClients(String config) {
        return Objects.requireNonNullElse(version(config), "") + " " + String.join(",", plainAddresses(config));
    }

    static List<String> plainAddresses(String config) {
        return config.lines()
                .filter(line -> line.matches("server\\.[^;]*;(?!;).*"))
                .map(line -> line.split(";", -1)[1])
                .toList();
    }

    private static void reconfig(Arguments arguments, ShellSession shell) throws InterruptedException {
        String file = arguments.value("file");
        String members = lower(arguments.value("members"));
        String joining = lower(arguments.value("add"));
        String leaving = lower(arguments.value("remove"));
        boolean whole = file != null || members != null;
        boolean parts = joining != null || leaving != null;
        if (whole == parts || (file != null && members != null)) {
            throw new CommandException(arguments.usage());
        }
        String version = arguments.value("v");
        String text = file == null ? null : DataArgument.text(file, "reconfig -file -", shell);
        if (text != null) {
            members = lower(members(text));
            version = version == null ? version(text) : version;
        }
        Response.Data made = shell.await(shell.client().reconfig(joining, leaving, members, hex(version)));
        String committed = DataText.text(made.data());
        print(made, "Committed new configuration:" + System.lineSeparator() + committed, arguments, shell);
    }

    private static @Nullable String lower(@Nullable String text) {
        return text == null ? null : text.toLowerCase(Locale.ROOT);
    }

    private static long hex(@Nullable String version) {
        if (version == null) {
            return Client.ANY_VERSION;
        }
        return Arguments.parse(
                version,
                hex -> Long.parseUnsignedLong(hex, 16),
                "-v argument must be a hexadecimal number: " + version);
    }

    /// The lines of a configuration that define the ensemble.
    private static String members(String config) {
        return config.lines()
                .map(String::strip)
                .filter(line -> line.matches("(server|group|weight)\\..*"))
                .collect(Collectors.joining(","));
    }

    private static @Nullable String version(String config) {
        return config.lines()
                .map(String::strip)
                .filter(line -> line.startsWith("version="))
                .map(line -> line.substring("version=".length()))
                .findFirst()
                .orElse(null);
    }

    private static void sync(Arguments arguments, ShellSession shell) throws InterruptedException {
        try {
            shell.await(shell.client().sync(arguments.path(0)));
            new Output(shell).result("Sync is OK", new Fields().with("path", arguments.path(0)));
        } catch (RequestException e) {
            throw shell.isZkCli() ? new CommandException("Sync has failed. rc=" + e.code()) : e;
        }
    }
}

package io.quorate.shell.commands;

import io.quorate.client.Client;
import io.quorate.client.CreateMode;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.model.Acl;
import io.quorate.model.Stat;
import io.quorate.protocol.client.Response;
import io.quorate.shell.format.JsonLine;
import io.quorate.shell.session.Arguments;
import io.quorate.shell.session.Command;
import io.quorate.shell.session.Flag;
import io.quorate.shell.session.ShellSession;
import io.quorate.subtree.Parents;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The commands that create znodes and change their data. Only `quorate shell` adds advice to the server's errors.
final class WriteCommands {
    /// The default limit of a server for a whole request.
    private static final int DEFAULT_LIMIT_BYTES = 1024 * 1024;

    private static final int REQUEST_BYTES = 100;

    static final Flag VERSION = new Flag("v", "version", "only if the znode has this version");

    private WriteCommands() {}

    static List<Command> all() {
        return List.of(
                Command.named("create", "[-s] [-e] [-c] [-t ttl] path [data] [acl]")
                        .flag("s", "sequential: append a number to its name")
                        .flag("e", "ephemeral: deleted when this session ends")
                        .flag("c", "container: deleted after its last child")
                        .flag("t", "ttl", "deleted if it does not change for this many milliseconds")
                        .does("create a znode", WriteCommands::create),
                Command.named("set", "path data [-s] [-v version] [-b]")
                        .flag("s", "show the new stat")
                        .flag(VERSION)
                        .flag("b", "the data are base64")
                        .does("change the data of a znode", (arguments, shell) -> set("set", arguments, false, shell)));
    }

    static List<Command> own() {
        Flag stat = Flag.of("s", "show the new stat");
        return List.of(
                Command.named("create", "[-p] [-e] [-s] [-c] [-t ttl] [-f file] [-b] path [data] [acl]")
                        .words(1, Command.ANY)
                        .flag("p", "create missing parents too, open to everybody")
                        .flag("e", "ephemeral: deleted when this session ends")
                        .flag("s", "sequential: append a number to its name")
                        .flag("c", "container: deleted after its last child")
                        .flag("t", "ttl", "deleted if it does not change for this time: 500, 30s, 5m")
                        .flags(DataArgument.FLAGS)
                        .examples(
                                "create /app/greeting 'good morning'",
                                "create -p /app/jobs/1",
                                "create -f app.properties /app/config")
                        .does("create a znode", WriteCommands::create),
                Command.named("touch", "path...")
                        .examples("touch /app/reload")
                        .does(
                                "create empty znodes; write existing ones unchanged, which fires their watches",
                                (arguments, shell) ->
                                        Failures.forEachPath(arguments, shell, path -> touch(path, shell))),
                Command.named("set", "[-p] [-v version] [-f file] [-b] [-s] path [data]")
                        .words(1, Command.ANY)
                        .flag("p", "create the znode and its parents if they are missing")
                        .flag(VERSION)
                        .flags(DataArgument.FLAGS)
                        .flag(stat)
                        .examples(
                                "set /app/greeting 'good morning'",
                                "set -v 3 /app/greeting hello",
                                "set -f app.properties /app/config")
                        .does(
                                "change the data of a znode",
                                (arguments, shell) -> set("set", arguments, arguments.has("p"), shell)),
                Command.named("put", "[-f file] [-b] [-s] path [data]")
                        .words(1, Command.ANY)
                        .flags(DataArgument.FLAGS)
                        .flag(stat)
                        .examples("put /app/greeting hello")
                        .does(
                                "change the data of a znode, or create it with its parents: set -p",
                                (arguments, shell) -> set("put", arguments, true, shell)));
    }

    private static void create(Arguments arguments, ShellSession shell) throws InterruptedException {
        CreateMode mode = CreateModes.of(arguments, shell);
        String path = mode.isSequential() ? arguments.pathPrefix(0) : arguments.path(0);
        int aclIndex = arguments.has("f") ? 1 : 2;
        String acl = arguments.wordOrNull(aclIndex);
        boolean extraWords = arguments.count() > aclIndex + 1 || (acl != null && !AclArgument.looksLikeAcl(acl));
        if (extraWords && !shell.isZkCli()) {
            throw DataArgument.tooManyWords("create", arguments);
        }
        List<Acl> list = acl == null ? Acl.OPEN : AclArgument.parse(acl, path, shell);
        Znode znode = new Znode(
                path, DataArgument.read(arguments, 1, shell), list, mode, CreateModes.ttlMillis(arguments, shell));
        new Output(shell).created(znode.create(arguments.has("p"), shell).path());
    }

    /// A znode that is to be created.
    private record Znode(String path, byte @Nullable [] data, List<Acl> acl, CreateMode mode, long ttlMillis) {
        Response.Created create(boolean withParents, ShellSession shell) throws InterruptedException {
            Client client = shell.client();
            try {
                return shell.await(client.create(path, data, acl, mode, ttlMillis));
            } catch (RequestException e) {
                if (withParents && e.is(Failure.NO_NODE)) {
                    Parents.create(path, client);
                    return create(false, shell);
                }
                throw shell.isZkCli() ? e : explained(e, client);
            }
        }

        private RuntimeException explained(RequestException e, Client client) throws InterruptedException {
            if (e.is(Failure.UNIMPLEMENTED) && ttlMillis > 0) {
                return Failures.explained(
                        "The servers do not allow a TTL. Set extendedTypesEnabled=true in their configuration.", e);
            }
            String missing = e.is(Failure.NO_NODE) ? Parents.firstMissing(path, client) : null;
            return missing == null
                    ? tooLarge(path, data, e)
                    : Failures.explained(
                            "The parent " + missing + " does not exist. `create -p " + path + "` creates it too.", e);
        }
    }

    private static RuntimeException tooLarge(String path, byte @Nullable [] data, RequestException e) {
        // Servers close the connection when a request is too large.
        return e.is(Failure.CONNECTION_LOSS) && data != null && data.length > DEFAULT_LIMIT_BYTES - REQUEST_BYTES
                ? Failures.explained(
                        "The server has closed the connection. The data for " + path + " have "
                                + "%,d bytes; servers accept 1 MiB, or what jute.maxbuffer says."
                                        .formatted(data.length),
                        e)
                : e;
    }

    private static void touch(String path, ShellSession shell) throws InterruptedException {
        Client client = shell.client();
        Output output = new Output(shell);
        try {
            Response.Data found = shell.await(client.getData(path, false));
            Stat stat =
                    shell.await(client.setData(path, found.data(), found.stat().version()));
            output.done("Touched " + path, JsonLine.znode(path, stat));
        } catch (RequestException e) {
            if (!e.is(Failure.NO_NODE)) {
                throw e;
            }
            Response.Created made =
                    new Znode(path, new byte[0], Acl.OPEN, CreateMode.PERSISTENT, 0).create(false, shell);
            output.done("Created " + path, JsonLine.znode(path, made.stat()));
        }
    }

    private static void set(String name, Arguments arguments, boolean creates, ShellSession shell)
            throws InterruptedException {
        String path = arguments.path(0);
        if (arguments.count() > (arguments.has("f") ? 1 : 2)) {
            throw DataArgument.tooManyWords(name, arguments);
        }
        byte[] data = DataArgument.read(arguments, 1, shell);
        if (data == null) {
            throw arguments.wrong("The data are missing. For empty data: " + name + " " + path + " ''");
        }
        Stat stat = write(path, data, arguments, creates, shell);
        Output output = new Output(shell);
        output.changed(
                stat.mzxid() == stat.czxid()
                        ? "Created " + path
                        : "Changed " + path + ", now version " + stat.version(),
                JsonLine.znode(path, stat));
        if (arguments.has("s")) {
            output.stat(path, stat);
        }
    }

    private static Stat write(String path, byte[] data, Arguments arguments, boolean creates, ShellSession shell)
            throws InterruptedException {
        Client client = shell.client();
        try {
            return shell.await(client.setData(path, data, arguments.version()));
        } catch (RequestException e) {
            if (shell.isZkCli()) {
                throw e;
            }
            if (e.is(Failure.BAD_VERSION)) {
                throw otherVersion(path, arguments.version(), e, client);
            }
            if (!e.is(Failure.NO_NODE)) {
                throw tooLarge(path, data, e);
            }
            if (!creates) {
                throw Failures.explained("There is no znode " + path + ". `put` or `set -p` creates it.", e);
            }
        }
        return new Znode(path, data, Acl.OPEN, CreateMode.PERSISTENT, 0)
                .create(true, shell)
                .stat();
    }

    static RuntimeException otherVersion(String path, int expected, RequestException e, Client client)
            throws InterruptedException {
        Optional<Stat> stat = Client.await(client.exists(path, false));
        return stat.isEmpty()
                ? e
                : Failures.explained(
                        path + " has version " + stat.get().version() + ", not " + expected
                                + ": it was changed meanwhile. Read it again first.",
                        e);
    }
}

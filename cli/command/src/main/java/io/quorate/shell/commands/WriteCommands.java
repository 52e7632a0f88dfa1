package io.quorate.shell.commands;

import io.quorate.client.Chroot;
import io.quorate.client.Client;
import io.quorate.client.CreateMode;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.command.CommandException;
import io.quorate.model.Acl;
import io.quorate.model.Stat;
import io.quorate.model.ZnodePath;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.shell.format.FailureText;
import io.quorate.shell.format.JsonLine;
import io.quorate.shell.session.Arguments;
import io.quorate.shell.session.Command;
import io.quorate.shell.session.Flag;
import io.quorate.shell.session.ShellSession;
import io.quorate.subtree.Parents;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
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
        if (extraWords) {
            throw DataArgument.tooManyWords("create", arguments, shell);
        }
        List<Acl> list = acl == null ? Acl.OPEN : AclArgument.parse(acl, shell);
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
                    return createWithParents(shell);
                }
                throw shell.isZkCli() ? e : explained(e, shell);
            }
        }

        /// In one multi, so that a failure leaves no parents behind. They may be above the chroot.
        private Response.Created createWithParents(ShellSession shell) throws InterruptedException {
            Client unrooted = shell.client().unrooted();
            Chroot chroot = shell.client().chroot();
            String whole = chroot.outward(path);
            List<Request> creates = new ArrayList<>();
            creates.add(new Request.Create(mode.op(), whole, data, acl, mode.flags(), ttlMillis));
            String parent = ZnodePath.parent(whole);
            while (parent.length() > 1
                    && shell.await(unrooted.exists(parent, false)).isEmpty()) {
                creates.addFirst(persistent(parent, new byte[0], Acl.OPEN));
                parent = ZnodePath.parent(parent);
            }
            try {
                Response.Result last = shell.await(unrooted.multi(creates)).getLast();
                if (last.body() instanceof Response.Created made) {
                    return new Response.Created(chroot.inward(made.path()), made.stat());
                }
                // In a multi, older releases of ZooKeeper reply without the stat.
                String made = Objects.requireNonNull(((Response.Path) last.body()).path());
                return new Response.Created(
                        chroot.inward(made),
                        shell.await(unrooted.exists(made, false)).orElseThrow());
            } catch (RequestException e) {
                if (e.is(Failure.NODE_EXISTS)) {
                    // Another client has created a parent meanwhile.
                    return create(true, shell);
                }
                throw e.is(Failure.NO_AUTH)
                        ? WriteCommands.forbidden("create", chroot.inward(String.valueOf(e.path())), e, shell)
                        : explained(e, shell);
            }
        }

        private RuntimeException explained(RequestException e, ShellSession shell) throws InterruptedException {
            if (e.is(Failure.NO_AUTH)) {
                return WriteCommands.forbidden("create", path, e, shell);
            }
            if (e.is(Failure.UNIMPLEMENTED) && ttlMillis > 0) {
                return Failures.explained(
                        "The servers do not allow a TTL. Set extendedTypesEnabled=true in their configuration.", e);
            }
            String missing = e.is(Failure.NO_NODE) ? Parents.firstMissing(path, shell.client()) : null;
            return missing == null
                    ? tooLarge(path, data, e)
                    : Failures.explained("The parent " + missing + " does not exist. `create -p` creates it too.", e);
        }
    }

    /// The permissions to create and to delete a znode are in the ACL of its parent.
    static CommandException forbidden(String action, String path, RequestException cause, ShellSession shell) {
        return Failures.explained(
                "No permission to " + action + " " + path + ". `getAcl " + shell.quoted(ZnodePath.parent(path))
                        + "` shows who has it. " + FailureText.LOGIN_ADVICE,
                cause);
    }

    /// The creation of a persistent znode, for a multi.
    static Request persistent(String path, byte @Nullable [] data, List<Acl> acl) {
        return new Request.Create(CreateMode.PERSISTENT.op(), path, data, acl, CreateMode.PERSISTENT.flags(), 0);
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
            throw DataArgument.tooManyWords(name, arguments, shell);
        }
        byte[] data = DataArgument.read(arguments, 1, shell);
        if (data == null) {
            throw arguments.wrong("The data are missing. For empty data: " + name + " " + shell.quoted(path) + " ''");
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
            if (arguments.version() != Client.ANY_VERSION) {
                // A znode that was deleted meanwhile does not have the version either.
                throw e;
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
                        path + " has version " + stat.get().version() + ", not " + expected + ". Read it again first.",
                        e);
    }
}

package io.quorate.shell.commands;

import io.quorate.admin.Fields;
import io.quorate.client.Client;
import io.quorate.client.ConnectionState;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.command.CommandException;
import io.quorate.command.Sentences;
import io.quorate.model.Acl;
import io.quorate.model.Identity;
import io.quorate.model.Stat;
import io.quorate.protocol.client.Response;
import io.quorate.shell.format.JsonLine;
import io.quorate.shell.session.Arguments;
import io.quorate.shell.session.Command;
import io.quorate.shell.session.ShellSession;
import io.quorate.subtree.Omissions;
import io.quorate.subtree.Pipeline;
import io.quorate.subtree.SubtreeWalk;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// The commands for ACLs and identities.
final class AclCommands {
    private AclCommands() {}

    static List<Command> all() {
        return List.of(
                Command.named("getAcl", "[-s] path")
                        .flag("s", "show the stat too")
                        .does("show the ACL of a znode", AclCommands::getAcl),
                Command.named("setAcl", "[-s] [-v version] [-R] path acl")
                        .flag("s", "show the new stat")
                        .flag("v", "version", "only if the ACL has this version")
                        .flag("R", "include all znodes below it")
                        .does("change the ACL of a znode (scheme:id:cdrwa, comma-separated)", AclCommands::setAcl),
                Command.named("addauth", "scheme auth")
                        .words(1, Command.ANY)
                        .does("add an identity to this session", AclCommands::addAuth),
                Command.named("whoami", "")
                        .examples("whoami")
                        .does("show the identities of this session", AclCommands::whoAmI));
    }

    static List<Command> own() {
        return List.of(
                Command.named("getAcl", "[-s] path...")
                        .flag("s", "show the stat too")
                        .examples("getAcl /app")
                        .does("show who may do what with znodes, as setAcl takes it", AclCommands::getAcl),
                Command.named("setAcl", "[-R] [-v version] [-s] path acl...")
                        .flag("R", "include all znodes below it")
                        .flag("v", "version", "only if the ACL has this version")
                        .flag("s", "show the new stat")
                        .examples("setAcl -R /app auth::cdrwa world:anyone:r", "setAcl /app ip:10.0.0.0/8:cdrwa")
                        .does(
                                "change the ACL of a znode: SCHEME:ID:PERMISSIONS (create, delete, read, write, admin)",
                                AclCommands::setAcl),
                Command.named("addauth", "scheme [credentials]")
                        .words(1, Command.ANY)
                        .examples("addauth digest alice:secret")
                        .does("log this session in", AclCommands::addAuth));
    }

    private static void getAcl(Arguments arguments, ShellSession shell) throws InterruptedException {
        Failures.forEachPath(arguments, shell, path -> {
            Response.AclAndStat found = shell.await(shell.client().getAcl(path));
            if (shell.printsJson()) {
                shell.say(new Fields()
                        .with("path", path)
                        .with("acl", JsonLine.acl(found.acl()))
                        .with("stat", JsonLine.stat(found.stat())));
                return;
            }
            Output output = new Output(shell);
            found.acl().forEach(output::acl);
            if (arguments.has("s")) {
                output.stat(path, found.stat());
            }
        });
    }

    private static void setAcl(Arguments arguments, ShellSession shell) throws InterruptedException {
        String path = arguments.path(0);
        List<Acl> acl = AclArgument.parse(String.join(",", arguments.from(1)), shell);
        if (arguments.has("R") && shell.isZkCli()) {
            setAclOfAllForZkCli(path, acl, arguments.version(), shell);
        } else if (arguments.has("R")) {
            setAclOfAll(path, acl, arguments.version(), shell);
        } else {
            Stat stat = shell.await(shell.client().setAcl(path, acl, arguments.version()));
            Output output = new Output(shell);
            output.changed("Changed the ACL of " + path, JsonLine.znode(path, stat));
            if (arguments.has("s")) {
                output.stat(path, stat);
            }
        }
    }

    /// Changes the ACLs level by level. If a znode refuses the change, prints the error and continues.
    private static void setAclOfAllForZkCli(String path, List<Acl> acl, int version, ShellSession shell)
            throws InterruptedException {
        Client client = shell.client();
        shell.await(client.getChildren(path, false));
        Deque<String> open = new ArrayDeque<>(List.of(path));
        while (!open.isEmpty()) {
            String next = open.remove();
            Set<String> refusals = new LinkedHashSet<>();
            try {
                shell.await(client.setAcl(next, acl, version));
            } catch (RequestException e) {
                refusals.add(String.valueOf(e.getMessage()));
            }
            try {
                open.addAll(ListCommands.children(next, client, shell));
            } catch (RequestException e) {
                refusals.add(String.valueOf(e.getMessage()));
            }
            refusals.forEach(shell.out()::println);
        }
    }

    private static void setAclOfAll(String top, List<Acl> acl, int version, ShellSession shell)
            throws InterruptedException {
        Client client = shell.client();
        // The children are listed before the ACL is changed, which may forbid it.
        SubtreeWalk walk = new SubtreeWalk(client, top, SubtreeWalk.ALL, shell.omissions());
        Pipeline pipeline = new Pipeline();
        long[] changed = {0};
        for (SubtreeWalk.Found found = walk.next(); found != null; found = walk.next()) {
            String path = found.path();
            changed[0]++;
            pipeline.send(() -> client.setAcl(path, acl, version), path.length(), e -> {
                changed[0]--;
                refused(path, e, shell.omissions());
            });
        }
        pipeline.finish();
        new Output(shell)
                .done(
                        "Changed the ACL of " + Sentences.count(changed[0], "znode"),
                        new Fields().with("path", top).with("changed", changed[0]));
    }

    private static void refused(String path, RequestException e, Omissions omissions) {
        if (e.is(Failure.BAD_VERSION)) {
            omissions.add(path, "its ACL has another version");
        } else if (!e.is(Failure.NO_NODE)) {
            omissions.add(path, e, "change its ACL");
        }
    }

    private static void addAuth(Arguments arguments, ShellSession shell) throws InterruptedException {
        String scheme = arguments.word(0);
        String credentials = arguments.count() > 1 ? arguments.word(1) : "";
        if (arguments.count() > 2) {
            // The message leaves out the words, which may be a part of the password.
            String advice = " Put quotes around credentials that contain blanks: addauth digest 'USER:PASS WORD'";
            if (!shell.isZkCli()) {
                throw new CommandException("Too many arguments." + advice);
            }
            // An ACL that a script has set with ZooKeeper names the shortened password.
            new Output(shell).warning("Warning: the credentials end at the first blank." + advice);
        }
        boolean checked = scheme.equals("digest") && !shell.isZkCli();
        // The schemes ip and x509 take the identity from the connection.
        if (checked && credentials.isEmpty()) {
            throw arguments.wrong("The credentials are missing. For digest they have the form USER:PASSWORD.");
        }
        if (checked && credentials.indexOf(':') < 1) {
            new Output(shell).warning("Credentials for digest usually have the form USER:PASSWORD.");
        }
        Client client = shell.client();
        try {
            shell.addAuth(scheme, credentials.getBytes(StandardCharsets.UTF_8));
        } catch (RequestException e) {
            throw client.state() == ConnectionState.AUTH_FAILED && !shell.isZkCli()
                    ? Failures.explained(
                            "The server rejects these credentials, or does not know the scheme " + scheme
                                    + ", and has closed the session. `connect` opens a new one.",
                            e)
                    : e;
        }
        new Output(shell).changed("Logged in", new Fields().with("scheme", scheme));
    }

    private static void whoAmI(Arguments arguments, ShellSession shell) throws InterruptedException {
        List<Identity> identities = shell.await(shell.client().whoAmI());
        if (shell.printsJson()) {
            shell.say(new Fields()
                    .with(
                            "identities",
                            identities.stream().map(JsonLine::identity).toList()));
            return;
        }
        if (shell.isZkCli()) {
            shell.out().println("Auth scheme: User");
        }
        for (Identity identity : identities) {
            shell.out().println(identity.scheme() + ": " + identity.id());
        }
    }
}

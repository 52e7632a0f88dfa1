package io.quorate.shell.commands;

import io.quorate.client.Client;
import io.quorate.client.ConnectionState;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.model.Acl;
import io.quorate.model.Stat;
import io.quorate.protocol.client.Response;
import io.quorate.shell.format.AclText;
import io.quorate.shell.format.StatTable;
import io.quorate.shell.session.Arguments;
import io.quorate.shell.session.Command;
import io.quorate.shell.session.Flag;
import io.quorate.shell.session.ShellSession;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// `getAcl`, `setAcl` and `addauth` of `quorate shell`.
final class AccessCommands {
    private static final int AHEAD = 100;

    private AccessCommands() {}

    static List<Command> all() {
        return List.of(
                new Command(
                                "getAcl",
                                "[-s] path...",
                                "show who may do what with znodes, as setAcl takes it",
                                1,
                                List.of(Flag.of("s", "show the stat too")),
                                (arguments, shell) -> Failures.forEachPath(
                                        arguments, 0, shell, path -> getAcl(path, arguments.has("s"), shell)))
                        .with(Command.ANY, "getAcl /app"),
                new Command(
                                "setAcl",
                                "[-R] [-v version] [-s] path acl...",
                                "change the ACL of a znode: SCHEME:ID:PERMISSIONS (create, delete, read, write, admin)",
                                2,
                                List.of(
                                        Flag.of("R", "include all znodes below it"),
                                        new Flag("v", "version", "only if the ACL has this version"),
                                        Flag.of("s", "show the new stat")),
                                AccessCommands::setAcl)
                        .with(
                                Command.ANY,
                                "setAcl -R /app auth::cdrwa world:anyone:r",
                                "setAcl /app ip:10.0.0.0/8:cdrwa"),
                new Command(
                                "addauth",
                                "scheme [credentials]",
                                "log this session in",
                                1,
                                List.of(),
                                AccessCommands::addAuth)
                        .with(2, "addauth digest alice:secret"));
    }

    private static void getAcl(String path, boolean withStat, ShellSession shell) throws InterruptedException {
        Response.AclAndStat found = shell.await(shell.client().getAcl(path));
        if (shell.printsJson()) {
            shell.say(json -> json.text("path", path).acl(found.acl()).stat(found.stat()));
            return;
        }
        Output output = new Output(shell);
        for (Acl entry : found.acl()) {
            output.line(
                    shell.isTerminal()
                            ? "%-30s  %s".formatted(AclText.typed(AclText.printable(entry)), words(entry))
                            : AclText.typed(entry));
        }
        if (withStat) {
            output.line(StatTable.of(path, found.stat(), System.currentTimeMillis()));
        }
    }

    private static String words(Acl entry) {
        List<String> words = new ArrayList<>();
        for (String word : List.of("create", "delete", "read", "write", "admin")) {
            if ((entry.permissions() & Acl.permission(word.charAt(0))) != 0) {
                words.add(word);
            }
        }
        return String.join(", ", words);
    }

    private static void setAcl(Arguments arguments, ShellSession shell) throws InterruptedException {
        String path = arguments.path(0);
        List<Acl> acl = AclArgument.parse(String.join(",", arguments.from(1)), shell);
        Client client = shell.client();
        Output output = new Output(shell);
        if (arguments.has("R")) {
            setAclOfAll(path, acl, arguments.version(), shell);
            return;
        }
        Stat stat = shell.await(client.setAcl(path, acl, arguments.version()));
        output.done(
                "Changed the ACL of " + path, json -> json.text("path", path).stat(stat));
        if (arguments.has("s") && !shell.printsJson()) {
            output.line(StatTable.of(path, stat, System.currentTimeMillis()));
        }
    }

    private static void setAclOfAll(String top, List<Acl> acl, int version, ShellSession shell)
            throws InterruptedException {
        Client client = shell.client();
        Omissions omissions = new Omissions();
        // The children are listed before the ACL is changed, which may forbid it.
        SubtreeWalk walk = new SubtreeWalk(client, top, SubtreeWalk.ALL, omissions);
        Pipeline pipeline = new Pipeline(AHEAD);
        long[] changed = {0};
        for (SubtreeWalk.Found found = walk.next(); found != null; found = walk.next()) {
            String path = found.path();
            changed[0]++;
            pipeline.send(() -> client.setAcl(path, acl, version), path.length(), e -> {
                changed[0]--;
                refused(path, e, omissions);
            });
        }
        pipeline.finish();
        new Output(shell)
                .done(
                        "Changed the ACL of " + CopyCommands.count(changed[0]),
                        json -> json.text("path", top).number("changed", changed[0]));
        omissions.report();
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
        // The schemes ip and x509 take the identity from the connection.
        if (scheme.equals("digest") && credentials.isEmpty()) {
            throw arguments.wrong("The credentials are missing. For digest they have the form USER:PASSWORD.");
        }
        if (scheme.equals("digest") && credentials.indexOf(':') < 1) {
            new Output(shell).warning("Credentials for digest usually have the form USER:PASSWORD.");
        }
        Client client = shell.client();
        try {
            shell.addAuth(scheme, credentials.getBytes(StandardCharsets.UTF_8));
        } catch (RequestException e) {
            throw client.state() == ConnectionState.AUTH_FAILED
                    ? Failures.explained(
                            "The server rejects these credentials, or does not know the scheme " + scheme
                                    + ", and has closed the session. `connect` opens a new one.",
                            e)
                    : e;
        }
        new Output(shell).done("Logged in", json -> json.text("scheme", scheme));
    }
}

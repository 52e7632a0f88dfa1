package io.quorate.teams;

import io.quorate.admin.Fields;
import io.quorate.admin.users.AccessLog;
import io.quorate.admin.users.AccessReport;
import io.quorate.admin.users.WhoMay;
import io.quorate.auth.Access;
import io.quorate.auth.AuthSettings;
import io.quorate.client.Failure;
import io.quorate.command.CommandException;
import io.quorate.command.PrintableText;
import io.quorate.command.Sentences;
import io.quorate.command.Subcommand;
import io.quorate.model.Acl;
import io.quorate.model.users.Policy;
import io.quorate.model.users.SessionPasswords;
import io.quorate.model.users.User;
import io.quorate.protocol.client.Response;
import io.quorate.runtime.users.Passwords;
import io.quorate.subtree.Calls;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Turns users on and off, and protection of a subtree.
@Command(
        name = "auth",
        description = {"Turns users on, enforces a team's grants, and shows who may do what.", AuthCommand.ACCESS},
        subcommands = {
            AuthCommand.Enable.class,
            AuthCommand.Status.class,
            AuthCommand.Who.class,
            AuthCommand.Enforce.class,
            AuthCommand.Observe.class,
            AuthCommand.Unprotect.class,
            AuthCommand.Disable.class
        })
public final class AuthCommand extends Subcommand {
    static final String ACCESS =
            "Run it on a server's host as the server's user, or log in as an administrator. Exit code 0: done."
                    + " 1: refused, or no answer. 2: invalid arguments.";
    static final String ADMIN = "admin";

    @Override
    protected int run() {
        commandLine().usage(err());
        return INVALID;
    }

    /// Returns false if there are users already.
    static boolean enable(Administration servers, NewPassword password) throws InterruptedException {
        servers.requireAble();
        servers.requireAllUp();
        User admin = password.addTo(
                new User(ADMIN, true, List.of(), List.of()),
                servers.reports().getFirst().digestAlgorithm());
        return servers.create(
                new Policy(new SessionPasswords(Passwords.newSecret(), List.of()), List.of(admin), List.of()));
    }

    @Command(name = "enable", description = "Creates the user admin. No client loses access.")
    static final class Enable extends PolicySubcommand {
        @Mixin
        private PasswordOptions options = new PasswordOptions();

        @Override
        protected void run(Administration servers) throws IOException, InterruptedException {
            NewPassword password = options.read();
            if (servers.policyIfAny().isOn() || !enable(servers, password)) {
                throw new CommandException(
                        "This ensemble has users already. For a new password, run quorate user passwd admin.");
            }
            List<String> lines = new ArrayList<>(List.of("Users are on. The user admin is a super user."));
            lines.addAll(password.lines());
            lines.add("From now on, only super users change quotas, and the ACL of / makes nobody an operator.");
            lines.add("Next: quorate team add NAME PATH");
            print(new Fields().with("user", ADMIN).with("password", password.shown()), lines);
            AccessText.openPorts(servers.reports()).ifPresent(this::warn);
        }
    }

    @Command(name = "status", description = "Shows who has lacked a grant, and failed logins.")
    static final class Status extends PolicySubcommand {
        record Result(
                boolean enabled,
                List<AccessLog.Row> denials,
                List<AccessReport.Holder> holders,
                List<AccessLog.Row> failedLogins,
                int oldSessions,
                boolean serverPortsOpen) {}

        @Override
        protected void run(Administration servers) throws InterruptedException {
            Policy policy = servers.policyIfAny();
            List<AccessReport> reports = servers.reports();
            var result = new Result(
                    policy.isOn(),
                    AccessText.merge(reports, AccessReport::denials),
                    AccessText.holders(reports),
                    AccessText.merge(reports, AccessReport::failedLogins),
                    reports.getFirst().oldSessions(),
                    AccessText.openPorts(reports).isPresent());
            if (!policy.isOn()) {
                print(result, List.of("This ensemble has no users. To turn them on, run quorate auth enable."));
                return;
            }
            List<String> lines = new ArrayList<>(List.of(
                    "Users are on: "
                            + Sentences.count(
                                    policy.users().stream()
                                            .filter(user -> !user.credentials().isEmpty())
                                            .count(),
                                    "user")
                            + ", "
                            + Sentences.count(policy.subtrees().size(), "subtree") + ".",
                    ""));
            lines.addAll(AccessText.table(
                    "Only observed, and so still open:",
                    "TEAM,PATH",
                    policy.subtrees().stream()
                            .filter(one -> !one.isEnforced())
                            .map(one -> Stream.of(one.team(), one.root()))));
            lines.addAll(
                    result.denials.isEmpty()
                            ? List.of("No request has lacked a grant.", "")
                            : AccessText.denials(result.denials));
            lines.addAll(AccessText.holdersTable(result.holders));
            lines.addAll(AccessText.failedLogins(result.failedLogins));
            lines.add(AccessText.reach(reports, servers.areAllUp()));
            if (result.oldSessions > 0) {
                lines.add("Sessions from before quorate auth enable: " + result.oldSessions
                        + ". Any client can end them, until their applications restart.");
            }
            print(result, lines);
            servers.gap().ifPresent(this::warn);
            AccessText.openPorts(reports).ifPresent(this::warn);
        }
    }

    @Command(name = "who", description = "Shows who may read and change a znode, and why.")
    static final class Who extends PolicySubcommand {
        @Parameters(paramLabel = "PATH")
        private String typed = "";

        @Override
        protected void run(Administration servers) throws InterruptedException {
            String path = path(typed);
            List<Acl> acl = Calls.awaitUnless(Failure.NO_NODE, servers.client().getAcl(path))
                    .map(Response.AclAndStat::acl)
                    .orElse(List.of());
            WhoMay who = WhoMay.of(path, acl, new Access(AuthSettings.DEFAULT, servers.policyIfAny()));
            List<String> lines = new ArrayList<>(AccessText.table(
                    "",
                    "USER,READ,WRITE,REASON",
                    who.rows().stream()
                            .map(row -> Stream.of(
                                    row.user(),
                                    row.reads() ? "yes" : "no",
                                    row.writes() ? "yes" : "no",
                                    row.reason() + (row.aclDenies() ? "; the ACL denies it" : "")))));
            lines.add(PrintableText.of(
                    acl.isEmpty() ? "The znode does not exist." : "ACL: " + String.join(", ", who.acl())));
            lines.add(PrintableText.of(
                    who.root().isEmpty()
                            ? "It is in no team's subtree, so only its ACL decides."
                            : who.enforced()
                                    ? "A client needs a grant, and the ACL must admit it too."
                                    : who.root() + " is only observed, so only the ACL decides."));
            print(who, lines);
            AccessText.openPorts(servers.reports()).ifPresent(this::warn);
        }
    }

    @Command(
            name = "enforce",
            description = "Shows who would be refused in a team's subtree, asks, and refuses them from then on.")
    static final class Enforce extends PolicySubcommand {
        @Parameters(paramLabel = "PATH")
        private String typed = "";

        @Option(
                names = {"--yes", "-y"},
                description = "Do not ask.")
        private boolean yes;

        @Option(
                names = "--force",
                description = "Cut off the sessions that have ephemeral znodes or watches there, but no grant.")
        private boolean force;

        @Override
        protected void run(Administration servers) throws InterruptedException {
            String root = path(typed);
            var _ = subtreeAt(servers.policy(), root);
            servers.requireAble();
            servers.usage().subtrees().stream()
                    .filter(one -> one.path().equals(root) && !one.enforced() && one.exceedsLimit())
                    .forEach(one -> {
                        throw new CommandException("Nothing was changed: the team is above its limit, so its writes"
                                + " would fail. See quorate team list, and raise the limit with quorate team limit "
                                + one.team() + ".");
                    });
            List<AccessReport> reports = servers.allReports();
            List<AccessReport.Holder> holders = AccessText.holders(reports).stream()
                    .filter(one -> one.root().equals(root))
                    .toList();
            List<AccessLog.Row> denials = AccessText.merge(reports, AccessReport::denials).stream()
                    .filter(row ->
                            row.key().subject().equals(root) && !row.key().refused())
                    .toList();
            List<String> lines = new ArrayList<>(
                    denials.isEmpty() ? List.of("No request has lacked a grant.") : AccessText.denials(denials));
            lines.addAll(AccessText.holdersTable(holders));
            lines.add(AccessText.reach(reports, servers.areAllUp()));
            if (!holders.isEmpty() && !force) {
                lines.forEach(this::warn);
                throw new CommandException(
                        "Nothing was changed: these sessions would keep their locks, but could not work. Give their clients"
                                + " a login, or add --force to let the sessions expire.");
            }
            requireConsent(yes, lines);
            servers.update(policy -> policy.with(subtreeAt(policy, root).enforcing(true)));
            long cutOff = !force
                    ? 0
                    : AccessText.holders(servers.callAll("access_end", Map.of("path", root))).stream()
                            .filter(one -> one.root().equals(root))
                            .count();
            print(
                    new Fields().with("path", root).with("enforced", true).with("cut_off_sessions", cutOff),
                    List.of(PrintableText.of(root) + " is protected."
                            + (cutOff == 0 ? "" : " " + Sentences.count(cutOff, "session") + " will expire.")));
            AccessText.openPorts(reports).ifPresent(this::warn);
        }
    }

    @Command(name = "observe", description = "Opens a team's subtree again, and records who lacks a grant.")
    static final class Observe extends PolicySubcommand {
        @Parameters(paramLabel = "PATH")
        private String typed = "";

        @Option(
                names = {"--yes", "-y"},
                description = "Do not ask.")
        private boolean yes;

        @Override
        protected void run(Administration servers) throws InterruptedException {
            String root = path(typed);
            if (subtreeAt(servers.policy(), root).isEnforced()) {
                requireConsent(yes, List.of("Only ACLs will protect " + PrintableText.of(root) + "."));
            }
            servers.update(policy -> policy.with(subtreeAt(policy, root).enforcing(false)));
            print(
                    new Fields().with("path", root).with("enforced", false),
                    List.of(PrintableText.of(root) + " is only observed."));
        }
    }

    private static final String OLD_ACLS =
            "An ACL will admit only the exact password that it names, so a client with a newer one loses access.";

    @Command(
            name = "unprotect",
            description = "Removes all grants of a team's subtree, and opens it. Its znodes and users stay.")
    static final class Unprotect extends PolicySubcommand {
        @Parameters(paramLabel = "PATH")
        private String typed = "";

        @Option(
                names = {"--yes", "-y"},
                description = "Do not ask.")
        private boolean yes;

        @Override
        protected void run(Administration servers) throws InterruptedException {
            String root = path(typed);
            var _ = subtreeAt(servers.policy(), root);
            requireConsent(
                    yes,
                    List.of(
                            "Only ACLs will protect " + PrintableText.of(root)
                                    + ", and its limits will need enforceQuota=true.",
                            OLD_ACLS));
            servers.update(policy -> policy.withoutSubtree(root));
            print(new Fields().with("path", root), List.of(PrintableText.of(root) + " is no longer protected."));
        }
    }

    @Command(
            name = "disable",
            description = "Deletes all users and grants, as you must before you go back to ZooKeeper or 0.6.0.")
    static final class Disable extends PolicySubcommand {
        @Option(
                names = {"--yes", "-y"},
                description = "Do not ask.")
        private boolean yes;

        @Override
        protected void run(Administration servers) throws InterruptedException {
            Policy policy = servers.policy();
            List<String> lines = new ArrayList<>(AccessText.table(
                    "Only ACLs will protect these subtrees:",
                    "TEAM,PATH",
                    policy.subtrees().stream().map(one -> Stream.of(one.team(), one.root()))));
            lines.add("The console will show earlier values of their znodes, also of deleted ones.");
            lines.add("All users are deleted. SASL logins fail, unless the servers' JAAS file has their passwords.");
            lines.add(OLD_ACLS);
            lines.add("Each session that is newer than quorate auth enable expires when it next reconnects.");
            lines.add("To open one subtree without all this, run quorate auth observe PATH instead.");
            requireConsent(yes, lines);
            servers.deletePolicy();
            print(new Fields().with("enabled", false), List.of("Users are off."));
        }
    }
}

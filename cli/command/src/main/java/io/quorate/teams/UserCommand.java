package io.quorate.teams;

import static io.quorate.model.ShellWord.quoted;

import io.quorate.admin.Fields;
import io.quorate.admin.users.AccessReport;
import io.quorate.command.CommandException;
import io.quorate.command.PrintableText;
import io.quorate.command.Subcommand;
import io.quorate.model.Identity;
import io.quorate.model.users.Policy;
import io.quorate.model.users.ProtectedSubtree;
import io.quorate.model.users.ProtectedSubtree.Grant;
import io.quorate.model.users.User;
import io.quorate.runtime.users.Passwords;
import io.quorate.shell.format.TimeText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Users, their credentials and their grants.
@Command(
        name = "user",
        description = {"Adds users, changes and revokes their passwords, and gives them grants.", AuthCommand.ACCESS},
        subcommands = {
            UserCommand.Add.class,
            UserCommand.ListUsers.class,
            UserCommand.Passwd.class,
            UserCommand.Link.class,
            UserCommand.Revoke.class,
            UserCommand.GrantPath.class,
            UserCommand.Ungrant.class,
            UserCommand.Delete.class
        })
public final class UserCommand extends Subcommand {
    private static final String STRAGGLERS =
            "A client that was just reconnecting keeps its session and its locks. quorate auth status lists it then.";

    @Override
    protected int run() {
        commandLine().usage(err());
        return INVALID;
    }

    @Command(name = "add", description = "Adds a user with a password, and without grants.")
    static final class Add extends PolicySubcommand {
        @Parameters(paramLabel = "NAME")
        private String name = "";

        @Option(names = "--admin", description = "Make it a super user.")
        private boolean isAdmin;

        @Mixin
        private PasswordOptions options = new PasswordOptions();

        @Override
        protected void run(Administration servers) throws IOException, InterruptedException {
            NewPassword password = options.read();
            String algorithm = servers.reports().getFirst().digestAlgorithm();
            servers.update(policy -> {
                User known = policy.userOrNew(checkedName(name));
                if (!known.credentials().isEmpty()) {
                    throw new CommandException("There is a user " + name
                            + " already. For another password, run quorate user passwd " + name + ".");
                }
                // This undoes a deletion: an application's own ACLs may name that password.
                List<User.Password> revoked = new ArrayList<>(known.passwords());
                password.in(known, algorithm).ifPresent(revoked::remove);
                return policy.with(password.addTo(new User(name, isAdmin, revoked, List.of()), algorithm));
            });
            print(
                    new Fields().with("user", name).with("password", password.shown()),
                    Stream.concat(Stream.of("Added the user " + name + "."), password.lines().stream())
                            .toList());
        }
    }

    @Command(name = "list", description = "Lists users with their grants, and who is connected with each credential.")
    static final class ListUsers extends PolicySubcommand {
        /// @param since 0 for a linked login
        record Credential(String id, String kind, long since, long connections, List<String> addresses) {}

        record Row(String name, boolean admin, List<String> grants, List<Credential> credentials) {}

        record Result(List<Row> users) {}

        @Parameters(arity = "0..1", paramLabel = "NAME")
        private @Nullable String name;

        @Override
        protected void run(Administration servers) throws InterruptedException {
            Policy policy = servers.policy();
            Map<String, List<AccessReport.Connections>> connected = new HashMap<>();
            AccessText.connections(servers.reports(), _ -> true)
                    .forEach(one -> one.credentials()
                            .forEach(id -> connected
                                    .computeIfAbsent(id, _ -> new ArrayList<>())
                                    .add(one)));
            Map<String, List<String>> grants = policy.subtrees().stream()
                    .flatMap(subtree -> subtree.grants().stream())
                    .collect(Collectors.groupingBy(
                            Grant::user,
                            Collectors.mapping(
                                    one -> (one.isWrite() ? "write " : "read ") + one.path(), Collectors.toList())));
            List<Row> rows = (name == null ? policy.users() : List.of(userOf(policy, name)))
                    .stream()
                            .map(user -> new Row(
                                    user.name(),
                                    user.isAdmin(),
                                    grants.getOrDefault(user.name(), List.of()),
                                    credentials(user, connected)))
                            .filter(row -> name != null || !row.grants.isEmpty() || !row.credentials.isEmpty())
                            .toList();
            List<String> lines = new ArrayList<>(AccessText.table(
                    "",
                    "USER,GRANTS",
                    rows.stream()
                            .map(row -> Stream.of(
                                    row.name,
                                    row.admin
                                            ? "administrator"
                                            : row.grants.isEmpty() ? "none" : String.join(", ", row.grants)))));
            lines.addAll(AccessText.table(
                    "",
                    "USER,CREDENTIAL,KIND,SINCE,CONNECTIONS,FROM",
                    rows.stream()
                            .flatMap(row -> row.credentials.stream()
                                    .map(one -> Stream.of(
                                            row.name,
                                            one.id,
                                            one.kind,
                                            one.since == 0 ? "-" : TimeText.of(one.since),
                                            one.connections,
                                            one.addresses.isEmpty() ? "-" : String.join(",", one.addresses))))));
            print(new Result(rows), lines.subList(0, lines.size() - 1));
            servers.gap().ifPresent(this::warn);
        }

        private static List<Credential> credentials(User user, Map<String, List<AccessReport.Connections>> connected) {
            return Stream.concat(
                            user.passwords().stream()
                                    .filter(one -> !one.isRevoked())
                                    .map(one -> credential(
                                            user,
                                            one.id(),
                                            one.saslHash().isEmpty() ? "password" : "password, also for SASL",
                                            one.sinceMillis(),
                                            connected)),
                            user.links().stream()
                                    .map(link -> credential(
                                            user,
                                            link.id(),
                                            link.login().scheme() + ":"
                                                    + link.login().id(),
                                            0,
                                            connected)))
                    .toList();
        }

        private static Credential credential(
                User user, String id, String kind, long since, Map<String, List<AccessReport.Connections>> connected) {
            List<AccessReport.Connections> own =
                    connected.getOrDefault(user.identityOf(id).id(), List.of());
            return new Credential(
                    id,
                    kind,
                    since,
                    own.stream().mapToLong(AccessReport.Connections::count).sum(),
                    own.stream()
                            .map(AccessReport.Connections::address)
                            .distinct()
                            .sorted()
                            .toList());
        }
    }

    @Command(name = "passwd", description = "Adds a password. The former ones work until you revoke them.")
    static final class Passwd extends PolicySubcommand {
        @Parameters(paramLabel = "NAME")
        private String name = "";

        @Mixin
        private PasswordOptions options = new PasswordOptions();

        @Override
        protected void run(Administration servers) throws IOException, InterruptedException {
            NewPassword password = options.read();
            String algorithm = servers.reports().getFirst().digestAlgorithm();
            User user = userOf(
                    servers.update(policy -> policy.with(password.addTo(userOf(policy, name), algorithm))), name);
            String id = password.in(user, algorithm).orElseThrow().id();
            List<String> lines = new ArrayList<>(List.of(name + " has the password " + id + "."));
            lines.addAll(password.lines());
            List<String> former = user.passwords().stream()
                    .filter(one -> !one.isRevoked() && !one.id().equals(id))
                    .map(User.Password::id)
                    .toList();
            if (!former.isEmpty()) {
                lines.add("The former password still works. To see who uses it, and to end that, run:");
                lines.add("  quorate user list " + name);
                former.forEach(other -> lines.add("  quorate user revoke " + name + " " + other));
            }
            print(
                    new Fields()
                            .with("user", name)
                            .with("credential", id)
                            .with("password", password.shown())
                            .with("former", former),
                    lines);
        }
    }

    @Command(
            name = "link",
            description = "Lets a certificate, or a login of Kerberos or of the servers' JAAS file, count as a user.")
    static final class Link extends PolicySubcommand {
        @Parameters(index = "0", paramLabel = "NAME")
        private String name = "";

        @Parameters(index = "1", paramLabel = "LOGIN", description = "x509:SUBJECT or sasl:PRINCIPAL, as in an ACL.")
        private String typed = "";

        @Override
        protected void run(Administration servers) throws InterruptedException {
            var link = new User.Link(Passwords.newId(), login());
            servers.update(policy -> {
                Identity known = policy.linkedTo(link.login());
                if (known != null && !User.nameIn(known.id()).equals(name)) {
                    throw new CommandException(
                            "That login counts as " + User.nameIn(known.id()) + ". Revoke it there first.");
                }
                return known != null ? policy : policy.with(userOf(policy, name).with(link));
            });
            print(new Fields().with("user", name).with("login", typed), List.of(typed + " counts as " + name + "."));
        }

        private Identity login() {
            String[] parts = typed.split(":", 2);
            try {
                if (typed.matches("(x509|sasl):[^\\p{Cc}]+")) {
                    return new Identity(
                            parts[0], parts[0].equals("x509") ? new X500Principal(parts[1]).getName() : parts[1]);
                }
            } catch (IllegalArgumentException _) {
                // The message below has an example.
            }
            throw new CommandException(
                    "'" + PrintableText.of(typed) + "' is not a login, such as x509:CN=kafka or sasl:kafka.", INVALID);
        }
    }

    @Command(
            name = "revoke",
            description =
                    "Revokes a password or a linked login, and disconnects the clients that use it. Their ephemeral znodes expire.")
    static final class Revoke extends PolicySubcommand {
        @Parameters(index = "0", paramLabel = "NAME")
        private String name = "";

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "CREDENTIAL",
                description = "Its id in quorate user list, if there are several.")
        private @Nullable String wanted;

        @Option(
                names = {"--yes", "-y"},
                description = "Do not ask.")
        private boolean yes;

        @Override
        protected void run(Administration servers) throws InterruptedException {
            User user = userOf(servers.policy(), name);
            String id = wanted == null && user.credentials().size() == 1
                    ? user.credentials().getFirst()
                    : wanted;
            if (id == null || !user.credentials().contains(id)) {
                throw new CommandException(
                        user.credentials().isEmpty()
                                ? name + " has no credential."
                                : "Name one of " + String.join(", ", user.credentials()) + ". See quorate user list "
                                        + name + ".");
            }
            var _ = revoke(servers.policy(), id);
            List<AccessReport.Connections> users = AccessText.connections(
                    servers.allReports(),
                    one -> one.credentials().contains(user.identityOf(id).id()));
            if (!users.isEmpty()) {
                requireConsent(
                        yes, AccessText.connectionsTable("These clients lose their access and their locks:", users));
            }
            servers.cutOff(user, List.of(id)).ifPresent(this::warn);
            servers.update(policy -> revoke(policy, id));
            print(
                    new Fields().with("user", name).with("credential", id),
                    List.of("The credential " + id + " of " + name + " is revoked.", STRAGGLERS));
        }

        private Policy revoke(Policy policy, String id) {
            User user = userOf(policy, name);
            List<User.Password> passwords = new ArrayList<>(user.passwords());
            passwords.removeIf(one -> one.id().equals(id));
            user.passwords().stream().filter(one -> one.id().equals(id)).forEach(one -> passwords.add(one.revoked()));

            return keepingAdmin(policy.with(new User(
                    name,
                    user.isAdmin(),
                    passwords,
                    user.links().stream().filter(one -> !one.id().equals(id)).toList())));
        }
    }

    private static Policy keepingAdmin(Policy policy) {
        if (policy.users().stream()
                .noneMatch(user -> user.isAdmin() && !user.credentials().isEmpty())) {
            throw new CommandException(
                    "No administrator could log in then. Add a password first, with quorate user passwd.");
        }
        return policy;
    }

    @Command(name = "grant", description = "Lets a user read, or read and write, a team's subtree or a part of it.")
    static final class GrantPath extends PolicySubcommand {
        @Parameters(index = "0", paramLabel = "NAME")
        private String name = "";

        @Parameters(index = "1", paramLabel = "read|write")
        private String kind = "";

        @Parameters(index = "2", paramLabel = "PATH")
        private String typed = "";

        @Override
        protected void run(Administration servers) throws InterruptedException {
            if (!kind.matches("read|write")) {
                throw new CommandException("'" + PrintableText.of(kind) + "' is neither read nor write.", INVALID);
            }
            var grant = new Grant(name, path(typed), kind.equals("write"));
            servers.update(policy -> {
                var _ = userOf(policy, name);
                return policy.with(subtreeOf(policy, grant.path()).with(grant));
            });
            print(
                    new Fields().with("user", name).with("kind", kind).with("path", grant.path()),
                    List.of(name + " may " + (grant.isWrite() ? "read and write " : "read ")
                            + PrintableText.of(grant.path()) + ", as far as the ACLs allow."));
            warnOfHolders(servers, grant.path()).forEach(this::warn);
        }
    }

    private static ProtectedSubtree subtreeOf(Policy policy, String path) {
        ProtectedSubtree subtree = policy.subtreeOf(path);
        if (subtree == null) {
            throw new CommandException(PrintableText.of(path)
                    + " is in no team's subtree. See quorate team list, or run quorate team add.");
        }
        return subtree;
    }

    private static List<String> warnOfHolders(Administration servers, String path) throws InterruptedException {
        ProtectedSubtree subtree = subtreeOf(servers.policy(), path);
        List<String> lines = new ArrayList<>(AccessText.holdersTable(AccessText.holders(servers.reports()).stream()
                .filter(one -> subtree.isEnforced() && one.root().equals(subtree.root()))
                .toList()));
        if (!lines.isEmpty()) {
            lines.add("They keep their locks, and get no events. To let them expire, run: quorate auth enforce "
                    + PrintableText.of(quoted(subtree.root())) + " --force");
        }
        return lines;
    }

    @Command(name = "ungrant", description = "Removes a grant. The subtree stays protected.")
    static final class Ungrant extends PolicySubcommand {
        @Parameters(index = "0", paramLabel = "NAME")
        private String name = "";

        @Parameters(index = "1", paramLabel = "PATH")
        private String typed = "";

        @Override
        protected void run(Administration servers) throws InterruptedException {
            String path = path(typed);
            Policy after = servers.update(policy -> {
                ProtectedSubtree subtree = subtreeOf(policy, path);
                if (subtree.without(name, path).equals(subtree)) {
                    throw new CommandException(
                            PrintableText.of(name + " has no grant for exactly " + path) + ". See quorate user list.");
                }
                return policy.with(subtree.without(name, path));
            });
            print(
                    new Fields().with("user", name).with("path", path),
                    List.of("Removed the grant of " + name + " for " + PrintableText.of(path) + "."));
            subtreeOf(after, path).grants().stream()
                    .filter(one -> one.user().equals(name)
                            && (one.covers(path, false) || ProtectedSubtree.isWithin(one.path(), path)))
                    .forEach(one -> warn(name + " still has a grant for " + PrintableText.of(one.path()) + "."));
            warnOfHolders(servers, path).forEach(this::warn);
        }
    }

    @Command(name = "delete", description = "Deletes a user, and revokes its credentials. Its subtrees stay protected.")
    static final class Delete extends PolicySubcommand {
        @Parameters(paramLabel = "NAME")
        private String name = "";

        @Option(
                names = {"--yes", "-y"},
                description = "Do not ask.")
        private boolean yes;

        @Override
        protected void run(Administration servers) throws InterruptedException {
            User user = userOf(servers.policy(), name);
            var _ = keepingAdmin(servers.policy().withoutUser(name));
            List<String> lines = new ArrayList<>(AccessText.connectionsTable(
                    "These clients lose their access and their locks:",
                    AccessText.connections(
                            servers.allReports(),
                            one -> one.credentials().stream()
                                    .anyMatch(id -> User.nameIn(id).equals(name)))));
            lines.add("The passwords of " + name + " are revoked, also for ACLs, and its grants are removed.");
            requireConsent(yes, lines);
            servers.cutOff(user, user.credentials()).ifPresent(this::warn);
            servers.update(policy -> keepingAdmin(policy.withoutUser(name)));
            print(new Fields().with("user", name), List.of("Deleted the user " + name + ".", STRAGGLERS));
        }
    }
}

package io.quorate.teams;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.admin.LoadReport;
import io.quorate.admin.json.JsonRecords;
import io.quorate.admin.users.AccessReport;
import io.quorate.admin.users.TeamUsage;
import io.quorate.client.Client;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.command.ClientConfiguration;
import io.quorate.command.CommandException;
import io.quorate.command.PrintableText;
import io.quorate.ensemble.LocalServers;
import io.quorate.ensemble.MemberSearch;
import io.quorate.ensemble.ServerReports;
import io.quorate.ensemble.ServerSessions;
import io.quorate.installation.EnsembleTarget;
import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.model.ZnodePath;
import io.quorate.model.users.Policy;
import io.quorate.model.users.PolicyText;
import io.quorate.model.users.User;
import io.quorate.probe.Concurrently;
import io.quorate.probe.RunningServer;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.runtime.users.FileProof;
import io.quorate.runtime.users.Passwords;
import io.quorate.subtree.Calls;
import io.quorate.survey.Survey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;

/// Sessions with the servers of an ensemble, as the super user: by the command's login, or else by a server's files.
public final class Administration implements AutoCloseable {
    /// Below the size of a request that servers accept by default.
    private static final int MAX_POLICY_BYTES = 1_000_000;

    /// An attempt fails only if another change succeeds.
    private static final int MAX_ATTEMPTS = 20;

    private enum Standing {
        ADMINISTERED,
        NOT_ALLOWED,
        UNABLE
    }

    private final Survey survey;
    private final List<ServerReports> all;
    private final List<ServerReports> administered = new ArrayList<>();
    private final List<String> notAllowed = new ArrayList<>();
    private final List<String> unable = new ArrayList<>();

    private Administration(Survey survey, List<ServerReports> all) {
        this.survey = survey;
        this.all = all;
    }

    /// @throws CommandException unless a server takes this command for the super user
    public static Administration open(EnsembleTarget target) throws InterruptedException {
        var sessions = new ServerSessions(target);
        Survey survey = MemberSearch.bySessions(target, sessions);
        var opened = new Administration(survey, ServerReports.open(survey, sessions));
        List<Standing> standings = Concurrently.ask(opened.all, server -> logIn(server, target));
        for (int i = 0; i < standings.size(); i++) {
            ServerReports server = opened.all.get(i);
            switch (standings.get(i)) {
                case ADMINISTERED -> opened.administered.add(server);
                case NOT_ALLOWED ->
                    opened.notAllowed.add(server.server().replies().name());
                case UNABLE -> opened.unable.add(server.server().replies().name());
            }
        }
        if (opened.administered.isEmpty()) {
            opened.close();
            throw new CommandException(
                    opened.notAllowed.isEmpty()
                            ? "Only Quorate 0.7.0 and later have users."
                            : "Not allowed. Run this on a server's host, as the server's user. Or log in as an administrator, with "
                                    + ClientConfiguration.AUTH_VARIABLE + "=admin:PASSWORD.");
        }
        return opened;
    }

    public static boolean knowsUsers(RunningServer server) {
        return server.isQuorate() && !server.version().orElse("").matches(".*-quorate-0\\.[0-6]\\..*");
    }

    private static Standing logIn(ServerReports server, EnsembleTarget target) throws InterruptedException {
        if (!knowsUsers(server.server().replies())) {
            return Standing.UNABLE;
        }
        try {
            // This comes first: a server that requires a login closes the connection at any other request.
            Path data = LocalServers.dataDirectoryOf(server.server().address(), target)
                    .filter(Files::isWritable)
                    .orElse(null);
            if (data != null) {
                proveFiles(server.client(), data);
            }
            return isSuper(server) ? Standing.ADMINISTERED : Standing.NOT_ALLOWED;
        } catch (RequestException | IOException _) {
            return Standing.NOT_ALLOWED;
        }
    }

    private static boolean isSuper(ServerReports server) throws InterruptedException {
        return Client.await(server.client().whoAmI()).stream()
                .anyMatch(one -> one.scheme().equals(Identity.SUPER.scheme()));
    }

    private static void proveFiles(Client client, Path data) throws IOException, InterruptedException {
        String secret = Passwords.newSecret();
        Path file = Files.createFile(FileProof.fileOf(data, secret));
        try {
            Client.await(client.addAuth(User.SCHEME, secret.getBytes(UTF_8)));
        } finally {
            Files.deleteIfExists(file);
        }
    }

    public Survey survey() {
        return survey;
    }

    Client client() {
        return administered.getFirst().client();
    }

    // ---- members

    /// Those that run ZooKeeper, or a release without users.
    List<String> unable() {
        return unable;
    }

    /// @throws CommandException if a member would serve protected znodes to everybody
    void requireAble() {
        if (!unable.isEmpty()) {
            throw new CommandException(
                    String.join(", ", unable) + " would ignore all grants. Upgrade to Quorate 0.7.0 first.");
        }
    }

    boolean areAllUp() {
        return all.size()
                        + survey.replies().stream()
                                .filter(RunningServer::isDedicatedLeader)
                                .count()
                >= survey.members().size();
    }

    /// @throws CommandException unless each member serves
    public void requireAllUp() {
        if (!areAllUp()) {
            throw MemberSearch.failure("This needs all servers", survey);
        }
    }

    /// Why the reports are incomplete.
    Optional<String> gap() {
        return notAllowed.isEmpty()
                ? Optional.empty()
                : Optional.of("The clients of " + String.join(", ", notAllowed)
                        + " are unknown. Log in as an administrator, with " + ClientConfiguration.AUTH_VARIABLE
                        + "=admin:PASSWORD.");
    }

    /// @throws CommandException if the clients of a server are unknown
    public List<AccessReport> allReports() throws InterruptedException {
        if (gap().isPresent()) {
            throw new CommandException(gap().get());
        }
        return reports();
    }

    // ---- calls

    List<AccessReport> reports() throws InterruptedException {
        return callAll("access", Map.of());
    }

    List<AccessReport> callAll(String command, Map<String, String> parameters) throws InterruptedException {
        List<AccessReport> reports = new ArrayList<>();
        for (ServerReports server : administered) {
            server.call(command, parameters, AccessReport.class).ifPresent(reports::add);
        }
        return reports;
    }

    /// Cuts off the sessions that have ephemeral znodes and one of the credentials. Call it before a revocation, which
    /// disconnects them. Returns a warning if it fails, as that must not prevent the revocation.
    Optional<String> cutOff(User user, List<String> credentials) throws InterruptedException {
        List<String> ids =
                credentials.stream().map(id -> user.identityOf(id).id()).toList();
        try {
            var _ = callAll("credentials_end", Map.of("ids", String.join(",", ids)));
            return Optional.empty();
        } catch (CommandException e) {
            return Optional.of("Its clients may keep their locks: " + e.getMessage());
        }
    }

    TeamUsage usage() throws InterruptedException {
        return administered.getFirst().call("teams", Map.of(), TeamUsage.class).orElseThrow();
    }

    List<LoadReport> loads() throws InterruptedException {
        List<LoadReport> loads = new ArrayList<>();
        for (ServerReports server : administered) {
            server.send("client_load", Map.of())
                    .flatMap(json -> LoadReport.parse(new String(json, UTF_8)))
                    .ifPresent(loads::add);
        }
        return loads;
    }

    void changeRule(Map<String, String> parameters) throws InterruptedException {
        byte[] reply = administered.getFirst().send("client_rule", parameters).orElseThrow();
        JsonNode error = JsonRecords.tree(new String(reply, UTF_8)).path("error");
        if (error.isString()) {
            throw new CommandException(PrintableText.of(error.asString()));
        }
    }

    // ---- the policy

    /// {@link Policy#OFF} if there are no users.
    Policy policyIfAny() throws InterruptedException {
        return policyIn(read());
    }

    /// @throws CommandException if there are no users
    public Policy policy() throws InterruptedException {
        return requireOn(policyIfAny());
    }

    private static Policy requireOn(Policy policy) {
        if (!policy.isOn()) {
            throw new CommandException("This ensemble has no users yet. Run quorate auth enable first.");
        }
        return policy;
    }

    private Optional<Response.Data> read() throws InterruptedException {
        Client.await(client().sync(ZnodePath.ROOT));
        return Calls.awaitUnless(Failure.NO_NODE, client().getData(Policy.PATH, false));
    }

    private Policy policyIn(Optional<Response.Data> stored) throws InterruptedException {
        boolean counts = stored.isPresent()
                && Policy.isFromSuperUser(
                        Client.await(client().getAcl(Policy.PATH)).acl(),
                        stored.get().stat());
        return counts ? PolicyText.decode(stored.get().data()) : Policy.OFF;
    }

    /// Returns false if there are users already.
    boolean create(Policy policy) throws InterruptedException {
        Optional<Response.Data> stored = read();
        if (policyIn(stored).isOn()) {
            return false;
        }
        List<Request> writes = new ArrayList<>();
        stored.ifPresent(planted ->
                writes.add(new Request.Delete(Policy.PATH, planted.stat().version())));
        writes.add(new Request.Create(OpCode.CREATE, Policy.PATH, new byte[0], List.copyOf(Policy.ACL), 0, 0));
        writes.add(new Request.SetData(Policy.PATH, PolicyText.encode(policy), 0));
        boolean isCreated =
                Calls.awaitUnless(Failure.NODE_EXISTS, client().multi(writes)).isPresent();
        syncAll();
        return isCreated;
    }

    /// Returns when each server that this command reaches has the change.
    ///
    /// @param change runs again if another command has changed the policy meanwhile
    public Policy update(UnaryOperator<Policy> change) throws InterruptedException {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Optional<Response.Data> stored = read();
            Policy before = requireOn(policyIn(stored));
            Policy after = change.apply(before);
            byte[] data = PolicyText.encode(after);
            if (!Arrays.equals(PolicyText.encode(before), stored.orElseThrow().data())) {
                throw new CommandException("A later release has written the users. Use its commands.");
            } else if (data.length > MAX_POLICY_BYTES) {
                throw new CommandException(
                        "Users and grants may take " + MAX_POLICY_BYTES + " bytes. Delete some first.");
            } else if (Arrays.equals(data, stored.get().data())
                    || Calls.awaitUnless(
                                    Failure.BAD_VERSION,
                                    client().setData(
                                                    Policy.PATH,
                                                    data,
                                                    stored.get().stat().version()))
                            .isPresent()) {
                syncAll();
                return after;
            }
        }
        throw new CommandException("Too many changes of the users are in progress. Try again.");
    }

    void deletePolicy() throws InterruptedException {
        Client.await(client().delete(Policy.PATH, Client.ANY_VERSION));
    }

    private void syncAll() throws InterruptedException {
        for (ServerReports server : all) {
            try {
                Client.await(server.client().sync(ZnodePath.ROOT));
            } catch (RequestException _) {
                // The change may have revoked this command's own login.
            }
        }
    }

    @Override
    public void close() {
        ServerReports.close(all);
    }
}

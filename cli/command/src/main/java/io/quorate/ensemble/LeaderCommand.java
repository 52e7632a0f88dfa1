package io.quorate.ensemble;

import io.quorate.client.ServerAddress;
import io.quorate.command.ClientConfiguration;
import io.quorate.command.ClientOption;
import io.quorate.command.CommandException;
import io.quorate.command.ServerOption;
import io.quorate.command.Subcommand;
import io.quorate.installation.LocalConfigs;
import io.quorate.installation.ReportedAdminPort;
import io.quorate.model.ServerId;
import io.quorate.probe.Hosts;
import io.quorate.probe.RunningServer;
import io.quorate.runtime.configuration.ServerConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Shows the leader, or asks it to hand over.
@Command(
        name = "leader",
        description = {
            "Shows the leader of a running ensemble, or makes another server the leader.",
            "A change needs the admin port of any one server, and all permissions on the znode /. The admin port of a"
                    + " server on this machine is found without options.",
            "Exit code 0: the server is the leader. 1: not so, or unknown. 2: invalid arguments."
        })
public final class LeaderCommand extends Subcommand {
    private static final int TIMEOUT_MILLIS = 3_000;

    @Parameters(
            arity = "0..1",
            paramLabel = "SERVER",
            description = "The new leader: its id, or the host:port of its client port.")
    private @Nullable String wanted;

    @Mixin
    private ServerOption servers = new ServerOption();

    @Mixin
    private ClientOption client = new ClientOption();

    @Option(
            names = {"--config", "-c"},
            paramLabel = "ZOO_CFG",
            description = "The configuration of a server on this machine, for its ports and its token.")
    private @Nullable Path configFile;

    @Option(
            names = "--admin",
            paramLabel = "[https://]HOST:PORT",
            description = "The admin port of any server (default: of a server on this machine, from envi, or 8080).")
    private @Nullable String admin;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "The token of that admin port, if it has one (default: its admin.tokenPath).")
    private @Nullable Path tokenFile;

    @Option(
            names = "--auth",
            paramLabel = "USER:PASSWORD",
            description =
                    "An identity for ACLs, with the scheme digest (default: QUORATE_AUTH, which ps does not show).")
    private @Nullable String auth;

    private final int defaultAdminPort;

    public LeaderCommand() {
        this(AdminPort.DEFAULT_PORT);
    }

    LeaderCommand(int defaultAdminPort) {
        this.defaultAdminPort = defaultAdminPort;
    }

    /// The options, checked.
    private record Request(
            @Nullable ServerName name,
            List<ServerAddress> listed,
            @Nullable ServerConfig config,
            @Nullable AdminPort admin,
            ClientConfiguration client,
            ServerSessions sessions) {}

    @Override
    protected int run() throws InterruptedException {
        blameArguments(true);
        Request request = request();
        blameArguments(false);
        ServerName name = request.name();
        say(name == null ? show(request) : change(request, name));
        return 0;
    }

    private Request request() {
        ClientConfiguration configuration = client.read();
        ServerConfig config = configFile == null ? null : LocalConfigs.read(configFile, List.of());
        boolean listsServers = commandLine().getParseResult().hasMatchedOption("--server");
        List<ServerAddress> own = config == null ? List.of() : LocalConfigs.clientAddresses(config);
        ServerSessions sessions = new ServerSessions(configuration, auth);
        return new Request(
                wanted == null ? null : ServerName.parse(wanted),
                listsServers || own.isEmpty()
                        ? servers.addresses()
                        : List.of(sessions.probe().requiresTls() ? own.getLast() : own.getFirst()),
                config,
                admin == null ? null : AdminPort.parse(admin),
                configuration,
                sessions);
    }

    private static String show(Request request) throws InterruptedException {
        EnsembleSurvey survey = EnsembleSurvey.of(request.listed(), null, request.sessions());
        Optional<Contact> standalone = survey.standalone(null);
        if (standalone.isPresent()) {
            return standalone.get().address() + " is standalone: it needs no leader.";
        }
        Contact leader = survey.leader().orElseThrow(() -> noLeader(survey));
        return survey.idOf(leader)
                        .map(id -> "Server " + id + " (" + leader.address() + ")")
                        .orElse(leader.address().toString())
                + " is the leader.";
    }

    private static CommandException noLeader(EnsembleSurvey survey) {
        String problems = survey.problems();
        return new CommandException(survey.obstacle()
                .orElseGet(() -> survey.config() == null
                        ? "No leader was found: " + problems + ". Name the ensemble with --server."
                        : "The leader is not among the servers that reply"
                                + (problems.isEmpty() ? "" : " (" + problems + ")")
                                + ". Name all servers in --server."));
    }

    private String change(Request request, ServerName name) throws InterruptedException {
        ServerConfig config = request.config();
        AdminPort port = request.admin() != null || config == null ? request.admin() : AdminPort.of(config);
        if (port != null && name instanceof ServerName.ById(ServerId id)) {
            return change(request, port, id);
        }
        EnsembleSurvey survey = EnsembleSurvey.of(request.listed(), name, request.sessions());
        ServerId id = resolve(survey, name);
        Optional<Contact> leader = survey.leader();
        if (leader.flatMap(survey::idOf).equals(Optional.of(id))) {
            return alreadyLeads(id);
        }
        if (leader.isPresent() && !leader.get().server().isQuorate()) {
            throw new CommandException(
                    "Cannot change the leader: " + leader.get().address() + " runs ZooKeeper, which"
                            + " cannot hand over. Restart it to cause an election.");
        }
        return change(request, port == null ? findAdminPort(request, survey) : port, id);
    }

    private static ServerId resolve(EnsembleSurvey survey, ServerName name) {
        Optional<Contact> standalone = survey.standalone(name);
        if (standalone.isPresent()) {
            throw new CommandException(standalone.get().address() + " is standalone: no other server could lead.");
        }
        if (survey.config() != null) {
            return survey.idOf(name).orElseThrow(() -> new CommandException(survey.notFound(name)));
        }
        // The admin port may accept an identity that the client port does not.
        if (name instanceof ServerName.ById(ServerId id) && survey.obstacle().isPresent()) {
            return id;
        }
        throw noLeader(survey);
    }

    private String change(Request request, AdminPort port, ServerId id) {
        Optional<String> former = client(request, port).changeLeader(id);
        return former.equals(Optional.of(id.toString()))
                ? alreadyLeads(id)
                : "Server " + id + " is the leader now"
                        + former.map(server -> ", in place of server " + server).orElse("") + ".";
    }

    private static String alreadyLeads(ServerId id) {
        return "Server " + id + " is the leader already.";
    }

    private AdminClient client(Request request, AdminPort port) {
        return new AdminClient(
                tokenFile == null ? port : port.withToken(tokenFile),
                request.client(),
                request.sessions().credentials());
    }

    /// Prefers servers on this machine, whose configurations say where the port is.
    private AdminPort findAdminPort(Request request, EnsembleSurvey survey) {
        List<Contact> candidates = survey.contacts().stream()
                .filter(contact -> contact.isInSync()
                        ? contact.server().isQuorate()
                        : !contact.obstacle().isEmpty())
                .toList();
        List<ServerConfig> running = LocalConfigs.running();
        CommandException problem = null;
        List<Contact> elsewhere = new ArrayList<>();
        for (Contact contact : candidates) {
            Optional<ServerConfig> config = running.stream()
                    .filter(one -> LocalServers.listensAt(one, contact.address()))
                    .findFirst();
            if (config.isEmpty()) {
                elsewhere.add(contact);
                continue;
            }
            try {
                return AdminPort.of(config.get());
            } catch (CommandException e) {
                problem = e;
            }
        }
        for (Contact contact : elsewhere) {
            String host = contact.address().host();
            // A password must not cross the network in plain text if the user has asked for TLS.
            boolean https = request.sessions().probe().requiresTls() && !Hosts.isThisMachine(host);
            var port = new AdminPort(https, new ServerAddress(host, defaultAdminPort), AdminPort.DEFAULT_PATH, null);
            RunningServer server =
                    contact.server().askAlso("envi", request.sessions().probe(), TIMEOUT_MILLIS);
            ReportedAdminPort reported = ReportedAdminPort.of(server).orElse(null);
            if (reported != null) {
                port = new AdminPort(https || reported.https(), reported.address(), reported.commandsPath(), null);
            } else if (ReportedAdminPort.isKnown(server)) {
                continue;
            }
            try {
                if (client(request, port).belongsTo(contact)) {
                    return port;
                }
            } catch (CommandException e) {
                problem = e;
            }
        }
        throw problem != null
                ? problem
                : new CommandException("No admin port of this ensemble was found that this machine can reach."
                        + " By default a server opens it for its own machine only: run this command"
                        + " there, with --config ZOO_CFG. Or name it with --admin HOST:PORT. If it is off, remove"
                        + " admin.enableServer=false and restart that server.");
    }
}

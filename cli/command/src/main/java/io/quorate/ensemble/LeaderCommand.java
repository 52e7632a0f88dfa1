package io.quorate.ensemble;

import io.quorate.command.CommandException;
import io.quorate.command.Subcommand;
import io.quorate.model.ServerId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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
    @Parameters(
            arity = "0..1",
            paramLabel = "SERVER",
            description = "The new leader: its id, or the host:port of its client port.")
    private @Nullable String wanted;

    @Mixin
    private AdminOptions options = new AdminOptions();

    private final int defaultAdminPort;

    public LeaderCommand() {
        this(AdminPort.DEFAULT_PORT);
    }

    LeaderCommand(int defaultAdminPort) {
        this.defaultAdminPort = defaultAdminPort;
    }

    @Override
    protected int run() throws InterruptedException {
        blameArguments(true);
        AdminAccess access = options.read(commandLine(), defaultAdminPort);
        ServerName name = wanted == null ? null : ServerName.parse(wanted);
        blameArguments(false);
        say(name == null ? show(access) : change(access, name));
        return 0;
    }

    private static String show(AdminAccess access) throws InterruptedException {
        EnsembleSurvey survey = EnsembleSurvey.of(access.listed(), null, access.sessions());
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

    private static String change(AdminAccess access, ServerName name) throws InterruptedException {
        AdminClient port = access.named().orElse(null);
        if (port != null && name instanceof ServerName.ById(ServerId id)) {
            return change(port, id);
        }
        EnsembleSurvey survey = EnsembleSurvey.of(access.listed(), name, access.sessions());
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
        return change(port == null ? findAdminPort(access, survey) : port, id);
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

    private static String change(AdminClient port, ServerId id) {
        Optional<String> former = port.changeLeader(id);
        return former.equals(Optional.of(id.toString()))
                ? alreadyLeads(id)
                : "Server " + id + " is the leader now"
                        + former.map(server -> ", in place of server " + server).orElse("") + ".";
    }

    private static String alreadyLeads(ServerId id) {
        return "Server " + id + " is the leader already.";
    }

    private static AdminClient findAdminPort(AdminAccess access, EnsembleSurvey survey) {
        return access.find(survey.contacts().stream()
                .filter(contact -> (contact.isInSync() || contact.flushes())
                        ? contact.server().isQuorate()
                        : !contact.obstacle().isEmpty())
                .map(contact -> new AdminAccess.Candidate(
                        contact.address(),
                        id -> contact.session().isMadeBy(id)
                                || survey.idOf(contact).equals(Optional.of(id))))
                .toList());
    }
}

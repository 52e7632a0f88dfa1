package io.quorate.ensemble;

import io.quorate.admin.Fields;
import io.quorate.client.ServerAddress;
import io.quorate.command.CommandException;
import io.quorate.command.Subcommand;
import io.quorate.model.ServerId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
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
            "For a change, the super user needs only a client port. Other users need all permissions on the znode /, and"
                    + " the admin port of any one server.",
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

    @Option(names = "--json", description = "Print the result as one line of JSON.")
    private boolean json;

    private record Result(String sentence, Fields fields) {}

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
        AdminAccess access = options.read(defaultAdminPort);
        ServerName name = wanted == null ? null : ServerName.parse(wanted);
        blameArguments(false);
        Result result = name == null ? show(access) : change(access, name);
        if (json) {
            sayJson(result.fields());
        } else {
            say(result.sentence());
        }
        return 0;
    }

    private static Result show(AdminAccess access) throws InterruptedException {
        EnsembleSurvey survey = EnsembleSurvey.of(access.listed(), null, access.sessions());
        Optional<Contact> standalone = survey.standalone(null);
        if (standalone.isPresent()) {
            return new Result(
                    standalone.get().address() + " is standalone: it needs no leader.", fields(null, standalone.get()));
        }
        Contact leader = survey.leader().orElseThrow(() -> noLeader(survey));
        return new Result(
                survey.idOf(leader)
                                .map(id -> "Server " + id + " (" + leader.address() + ")")
                                .orElse(leader.address().toString())
                        + " is the leader.",
                fields(survey.idOf(leader).orElse(null), leader));
    }

    private static Fields fields(@Nullable ServerId id, Contact leader) {
        return new Fields()
                .with("leader_id", id == null ? null : id.value())
                .with("address", leader.address())
                .with("standalone", leader.server().is("standalone"));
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

    private static Result change(AdminAccess access, ServerName name) throws InterruptedException {
        boolean prefersHttp = access.admin() != null
                || (access.config() != null && access.sessions().credentials() == null);
        AdminClient port = prefersHttp ? access.named().orElse(null) : null;
        if (port != null && name instanceof ServerName.ById(ServerId id)) {
            return changed(id, port.changeLeader(id));
        }
        EnsembleSurvey survey = EnsembleSurvey.of(access.listed(), name, access.sessions());
        ServerId id = resolve(survey, name, access.config() != null);
        Optional<Contact> leader = survey.leader();
        if (leader.flatMap(survey::idOf).equals(Optional.of(id))) {
            return changed(id, Optional.of(id.toString()));
        }
        if (leader.isPresent() && !leader.get().server().isQuorate()) {
            throw new CommandException(
                    "Cannot change the leader: " + leader.get().address() + " runs ZooKeeper, which"
                            + " cannot hand over. Restart it to cause an election.");
        }
        // With leaderServes=no, the new leader would close the session. An observer may not know the leader.
        List<ServerAddress> voters = survey.contacts().stream()
                .filter(contact -> contact.isInSync() && !contact.server().is("observer"))
                .sorted(Comparator.comparing(contact -> contact.session().isMadeBy(id)))
                .map(Contact::address)
                .toList();
        return changed(
                id,
                access.sendAsSuperUser(voters, "leader_change", Map.of("server", id.toString()))
                        .map(reply -> reply.get("previous_leader_id"))
                        .or(() -> access.named()
                                .orElseGet(() -> findAdminPort(access, survey))
                                .changeLeader(id)));
    }

    private static ServerId resolve(EnsembleSurvey survey, ServerName name, boolean knowsAdminPort) {
        Optional<Contact> standalone = survey.standalone(name);
        if (standalone.isPresent()) {
            throw new CommandException(standalone.get().address() + " is standalone: no other server could lead.");
        }
        if (survey.config() != null) {
            return survey.idOf(name).orElseThrow(() -> new CommandException(survey.notFound(name)));
        }
        // The admin port may accept an identity that the client port does not.
        if (name instanceof ServerName.ById(ServerId id)
                && (knowsAdminPort || survey.obstacle().isPresent())) {
            return id;
        }
        throw noLeader(survey);
    }

    private static Result changed(ServerId id, Optional<String> former) {
        String when = former.equals(Optional.of(id.toString()))
                ? "already"
                : "now" + former.map(server -> ", in place of server " + server).orElse("");
        return new Result(
                "Server " + id + " is the leader " + when + ".",
                new Fields()
                        .with("leader_id", id.value())
                        .with("previous_leader_id", former.map(Long::valueOf).orElse(null)));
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

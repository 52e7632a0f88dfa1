package io.quorate.ensemble;

import io.quorate.client.ServerAddress;
import io.quorate.command.CommandException;
import io.quorate.load.EnsembleLoad;
import io.quorate.load.ServerLoad;
import io.quorate.probe.Concurrently;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// Asks all members for their clients. Opens a session only as a last resort, as a rule may refuse the operator's own
/// address.
record LoadSurvey(AdminAccess access) {
    /// Blocks until all servers have replied or timed out.
    ///
    /// @param listsServers whether `--server` is given; its default may be another ensemble than that of `--admin`
    EnsembleLoad take(boolean listsServers) throws InterruptedException {
        List<ServerLoad> known = new ArrayList<>();
        if (access.admin() == null || listsServers) {
            known.addAll(Concurrently.ask(access.listed(), this::ask));
        }
        if (access.admin() != null) {
            known.add(access.named().orElseThrow().load(null));
        }
        if (known.stream().allMatch(server -> server.report() == null)) {
            List<ServerAddress> more = EnsembleSurvey.of(access.listed(), null, access.sessions()).contacts().stream()
                    .map(Contact::address)
                    .filter(address -> !access.listed().contains(address))
                    .toList();
            known.addAll(Concurrently.ask(more, this::ask));
        }
        if (access.admin() == null && known.size() == 1) {
            known.addAll(Concurrently.ask(
                    LocalServers.neighborsOf(
                            access.listed().getFirst(), access.configuration().usesTls()),
                    this::ask));
        }
        EnsembleLoad all =
                EnsembleLoad.complete(known, access.sessions().probe().requiresTls(), (address, tls) -> ask(address));
        return new EnsembleLoad(Concurrently.ask(all.servers(), this::withLogins));
    }

    /// The admin port needs no whitelist, and replies also if a client has taken all connections.
    private ServerLoad ask(ServerAddress address) {
        ServerLoad server = ServerLoad.ask(address, access.sessions().probe());
        boolean triesHttp = server.state() == ServerLoad.State.NOT_WHITELISTED
                || (server.state() == ServerLoad.State.NO_REPLY && access.isLocal(address));
        try {
            return triesHttp ? adminOf(List.of(server)).load(address) : server;
        } catch (CommandException ignored) {
            return server;
        }
    }

    /// Asks again as an operator: with the token of a server on this machine, or else as the super user.
    private ServerLoad withLogins(ServerLoad server) {
        ServerAddress address = server.address();
        if (address == null || !server.hidesLogins()) {
            return server;
        }
        ServerLoad best = server;
        try {
            best = access.isLocal(address) ? adminOf(List.of(server)).load(address) : server;
        } catch (CommandException ignored) {
            // The super user needs no admin port.
        }
        try {
            return best.hidesLogins()
                    ? new SuperUserCalls(access.sessions())
                            .load(address)
                            .map(report -> ServerLoad.of(address, report))
                            .orElse(best)
                    : best;
        } catch (CommandException ignored) {
            return best;
        } catch (InterruptedException ignored) {
            Thread.currentThread().interrupt();
            return best;
        }
    }

    /// The admin port of one of these servers.
    AdminClient adminOf(List<ServerLoad> servers) {
        return access.find(servers.stream()
                .filter(server -> server.address() != null)
                .map(server -> new AdminAccess.Candidate(
                        Objects.requireNonNull(server.address()),
                        id -> server.id() == null || server.id() == id.value()))
                .toList());
    }
}

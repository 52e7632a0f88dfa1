package io.quorate.runtime.http;

import io.quorate.admin.Fields;
import io.quorate.admin.HotPathList;
import io.quorate.admin.Json;
import io.quorate.admin.LoadReport;
import io.quorate.admin.ServerStats;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The commands of ZooKeeper's HTTP admin server, with the same aliases, fields and layout, and a few more.
///
/// Each reply ends with `command`, the primary name, and `error`, which is null on success.
final class Commands {
    static final String NOT_SERVING = "This ZooKeeper instance is not currently serving requests";

    private static final String ERROR = "error";

    private final ServerStats stats;
    private final List<Command> all;

    Commands(ServerStats stats) {
        this.stats = stats;
        ServerFields server = new ServerFields(stats);
        EnsembleFields ensemble = new EnsembleFields(stats);
        SessionAndWatchFields sessions = new SessionAndWatchFields(stats);
        // In alphabetical order, as the index lists them.
        all = List.of(
                Command.query(
                        "client_load load",
                        call -> LoadReport.of(stats, call.showsSessions()).fields()),
                Command.query("configuration conf config", server::configuration),
                Command.action("connection_stat_reset crst", stats.operations()::resetConnections),
                Command.query("connections cons", call -> server.connections(call.showsSessions())),
                Command.probe("dirs", server::directories),
                Command.sessions("dump", sessions::dump),
                Command.query("environment env envi", server::environment).always(),
                Command.probe("get_trace_mask gtmk", server::traceMask).always(),
                Command.probe("hash", server::digests),
                Command.query("hot_paths hotp", () -> HotPathList.fields(stats)).always(),
                Command.query("initial_configuration icfg", server::initialConfiguration),
                Command.probe("is_read_only isro", server::readOnly),
                Command.probe("last_snapshot lsnp", server::lastSnapshot),
                Command.probe("leader lead", ensemble::leader),
                Command.probe("monitor mntr", server::monitor).always(),
                Command.action("observer_connection_stat_reset orst", stats.operations()::resetObservers),
                Command.query("observers obsr", ensemble::observers),
                Command.probe("ruok", Fields::new),
                Command.probe("server_stats srvr", server::statistics),
                new Command(
                        List.of("set_trace_mask", "stmk"),
                        call -> server.setTraceMask(call.parameters()),
                        true,
                        Command.Access.CHANGE),
                Command.action("stat_reset srst", stats.operations()::resetTotals),
                Command.query("stats stat", server::statisticsWithConnections),
                Command.query("system_properties sysp", server::systemProperties)
                        .always(),
                Command.query("voting_view", ensemble::votingView),
                Command.probe("watch_summary wchs", server::watchSummary),
                Command.sessions("watches wchc", sessions::watches),
                Command.sessions("watches_by_path wchp", sessions::watchesByPath),
                Command.probe("zabstate", ensemble::zabState).always());
    }

    /// Returns the primary names in alphabetical order.
    List<String> names() {
        return all.stream().map(Command::name).toList();
    }

    /// For an unknown name, returns a command that replies with an error.
    Command named(String name) {
        return all.stream()
                .filter(command -> command.names().contains(name))
                .findFirst()
                .orElse(new Command(
                        List.of(name), ignored -> failed("Unknown command: " + name), true, Command.Access.PROBE));
    }

    /// Runs a command and returns its JSON reply.
    String answer(Command command, Command.Call call) {
        boolean serves = stats.status().isActive() || stats.status().readOnly();
        Fields fields = serves || command.isAlwaysAnswered() ? command.handler().apply(call) : failed(NOT_SERVING);
        return json(command.name(), fields);
    }

    static Fields failed(@Nullable String message) {
        return new Fields().with(ERROR, message);
    }

    static String json(String command, Fields fields) {
        @Nullable Object error = fields.values().remove(ERROR);
        return Json.of(fields.with("command", command).with(ERROR, error));
    }
}

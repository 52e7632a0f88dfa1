package io.quorate.shell.commands;

import io.quorate.admin.Fields;
import io.quorate.client.CreateMode;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.command.CommandException;
import io.quorate.command.Sentences;
import io.quorate.model.Acl;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.shell.format.FailureText;
import io.quorate.shell.session.Arguments;
import io.quorate.shell.session.Command;
import io.quorate.shell.session.Flag;
import io.quorate.shell.session.LineSplitter;
import io.quorate.shell.session.ShellSession;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// `txn`: several changes that are applied together or not at all.
final class TransactionCommand {
    /// The commands that can be part of a transaction.
    private static final List<Command> OPERATIONS = List.of(
            operation(
                    "create",
                    "[-e] [-s] [-c] [-t ttl] path [data] [acl]",
                    List.of(Flag.of("e", ""), Flag.of("s", ""), Flag.of("c", ""), new Flag("t", "ttl", ""))),
            operation("set", "[-v version] path data", List.of(WriteCommands.VERSION)),
            operation("rm", "[-v version] path", List.of(WriteCommands.VERSION)),
            operation("delete", "[-v version] path", List.of(WriteCommands.VERSION)),
            operation("check", "[-v version] path", List.of(WriteCommands.VERSION)));

    private TransactionCommand() {}

    private static Command operation(String name, String syntax, List<Flag> flags) {
        return Command.named(name, syntax).flags(flags).does("", (arguments, shell) -> {});
    }

    static List<Command> all() {
        return List.of(Command.named("txn", "[-f file] [operation...]")
                .flag("f", "file", "one operation per line; - is standard input")
                .examples("txn 'check -v 3 /app/lock' 'set /app/greeting hello' 'rm /app/old'")
                .does("change several znodes together or not at all: create, set, rm, check", TransactionCommand::run));
    }

    private static void run(Arguments arguments, ShellSession shell) throws InterruptedException {
        List<String> lines = new ArrayList<>(arguments.from(0));
        String file = arguments.value("f");
        if (file != null) {
            lines.addAll(DataArgument.text(file, "txn -f -", shell).lines().toList());
        }
        lines.removeIf(String::isBlank);
        if (lines.isEmpty()) {
            throw arguments.wrong("There is no operation. Quote each one, as in the example.");
        }
        List<Request> requests = new ArrayList<>();
        for (String line : lines) {
            requests.add(request(line, shell));
        }
        List<Response.Result> results;
        try {
            results = shell.await(shell.client().multi(requests));
        } catch (RequestException e) {
            // Only the reply to an operation shows that the server has not applied the others.
            throw e.path() == null
                    ? e
                    : Failures.explained(
                            "Nothing was changed. " + failedOperation(lines, requests, e) + reason(requests, e), e);
        }
        List<String> created = new ArrayList<>();
        for (Response.Result result : results) {
            if (result.body() instanceof Response.Created made) {
                created.add(made.path());
            }
        }
        new Output(shell)
                .done(
                        "Applied " + Sentences.count(lines.size(), "operation")
                                + (created.isEmpty() ? "" : ", created " + String.join(" ", created)),
                        new Fields().with("operations", lines.size()).with("created", created));
    }

    private static String reason(List<Request> requests, RequestException e) {
        boolean onlyCreates = requests.stream()
                .filter(request -> Objects.equals(request.path(), e.path()))
                .allMatch(Request.Create.class::isInstance);
        return e.is(Failure.NO_NODE) && onlyCreates
                ? "The parent of " + e.path() + " does not exist."
                : FailureText.of(e);
    }

    /// The operation that failed, if only one has the path of the failure.
    private static String failedOperation(List<String> lines, List<Request> requests, RequestException e) {
        List<String> same = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String path = requests.get(i).path();
            if (e.path() != null && e.path().equals(path)) {
                same.add(lines.get(i).strip());
            }
        }
        return same.size() == 1 ? "`" + same.getFirst() + "` failed: " : "";
    }

    private static Request request(String line, ShellSession shell) {
        List<String> words = LineSplitter.split(line, shell.style());
        String name = words.getFirst();
        Command operation = OPERATIONS.stream()
                .filter(command -> command.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new CommandException(
                        "`" + line.strip() + "` cannot be part of a transaction; expected create, set, rm or check"));
        Arguments arguments = Arguments.parse(operation, words.subList(1, words.size()), shell.currentZnode());
        return switch (name) {
            case "create" -> creation(arguments, shell);
            case "set" ->
                new Request.SetData(
                        arguments.path(0), arguments.word(1).getBytes(StandardCharsets.UTF_8), arguments.version());
            case "check" -> new Request.Check(arguments.path(0), arguments.version());
            default -> new Request.Delete(arguments.path(0), arguments.version());
        };
    }

    private static Request creation(Arguments arguments, ShellSession shell) {
        CreateMode mode = CreateModes.of(arguments, shell);
        String path = mode.isSequential() ? arguments.pathPrefix(0) : arguments.path(0);
        String data = arguments.wordOrNull(1);
        String acl = arguments.wordOrNull(2);
        List<Acl> list = acl == null ? Acl.OPEN : AclArgument.parse(acl, shell);
        return new Request.Create(
                mode.op(),
                path,
                data == null ? null : data.getBytes(StandardCharsets.UTF_8),
                new ArrayList<>(list),
                mode.flags(),
                CreateModes.ttlMillis(arguments, shell));
    }
}

package io.quorate.shell;

import io.quorate.client.Client;
import io.quorate.client.ClientSettings;
import io.quorate.client.ConnectString;
import io.quorate.client.ConnectionState;
import io.quorate.command.ClientConfiguration;
import io.quorate.command.CommandException;
import io.quorate.command.Credentials;
import io.quorate.command.ProcessExit;
import io.quorate.command.SavedText;
import io.quorate.command.TerminalWriter;
import io.quorate.probe.RunningServer;
import io.quorate.shell.ShellOptions.Option;
import io.quorate.shell.commands.Commands;
import io.quorate.shell.commands.SessionCommands;
import io.quorate.shell.session.ShellExitCode;
import io.quorate.shell.session.ShellSession;
import io.quorate.shell.session.ShellStyle;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The main class of `zkCli.sh`. Exit codes: see {@link ShellExitCode}.
public final class ShellMain {
    private static final int MIN_REQUEST_TIMEOUT_MILLIS = 60_000;

    /// How long the first prompt waits for the connection, in order to show its state.
    private static final int FIRST_CONNECT_MILLIS = 2000;

    private static final int GLANCE_MILLIS = 20;

    private final ShellOptions options;
    private final ShellSession shell;

    private ShellMain(ShellOptions options, ShellSession shell) {
        this.options = options;
        this.shell = shell;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        run(arguments, ShellStyle.ZOOKEEPER);
    }

    static void run(String[] arguments, ShellStyle style) throws IOException, InterruptedException {
        // Znodes are UTF-8, whatever the console uses.
        PrintStream out = new PrintStream(System.out, true, TerminalWriter.charset());
        PrintStream err = new PrintStream(System.err, true, TerminalWriter.charset());
        int code = run(arguments, style, TerminalOutput.isTerminal(), out, err);
        out.flush();
        err.flush();
        ProcessExit.with(code);
    }

    /// @return the exit code
    static int run(String[] arguments, ShellStyle style, boolean terminal, PrintStream out, PrintStream err)
            throws IOException, InterruptedException {
        try {
            ShellOptions options = new ShellOptions(style, System.getenv(), arguments);
            options.warnings().forEach(err::println);
            if (options.has(Option.HELP)) {
                out.println(ShellOptions.usage(style));
                out.print(Commands.summary(style));
                return ShellExitCode.OK;
            }
            if (options.has(Option.VERSION)) {
                out.println("ZooKeeper CLI version: " + SessionCommands.version());
                return ShellExitCode.OK;
            }
            return runSession(options, style, terminal, out, err);
        } catch (CommandException e) {
            err.println(e.getMessage());
            return e.exitCode();
        }
    }

    private static int runSession(
            ShellOptions options, ShellStyle style, boolean terminal, PrintStream out, PrintStream err)
            throws IOException, InterruptedException {
        ClientConfiguration configuration;
        UnaryOperator<ClientSettings> secured;
        try {
            configuration = ClientConfiguration.read(options.configuration(), System.getenv());
            secured = style == ShellStyle.ZOOKEEPER ? configuration.sessionsWithoutLogin() : configuration.sessions();
        } catch (CommandException e) {
            err.println(e.sentence());
            return ShellExitCode.UNREADABLE_CONFIGURATION;
        }
        try (ShellSession shell =
                new ShellSession(style, servers -> secured.apply(settings(servers, options)), out, err)) {
            if (terminal) {
                shell.useTerminal(TerminalOutput.prompt());
            }
            if (options.wantsJson()) {
                shell.printJson();
            }
            if (style == ShellStyle.ZOOKEEPER) {
                shell.logInWith(configuration.optionalLogin(shell::onFailedLogin));
            }
            ShellMain main = new ShellMain(options, shell);
            int code = switch (style) {
                case ZOOKEEPER ->
                    main.runAsZooKeepers(options.server(configuration), configuration.configuredCredentials());
                case QUORATE ->
                    main.runOwn(options.server(configuration), configuration.credentials(options.credentials()));
            };
            if (code != ShellExitCode.OK) {
                main.explainRefusals();
            }
            return code;
        }
    }

    /// A session cannot tell a server that refuses its TLS settings from one that has no leader.
    private void explainRefusals() throws InterruptedException {
        if (shell.state() == ConnectionState.CONNECTING) {
            RunningServer.obstacles(RunningServer.askBriefly(
                            ConnectString.parse(shell.servers()).servers(), shell.probe()))
                    .forEach(shell.err()::println);
        }
    }

    private int runOwn(String servers, @Nullable String credentials) throws IOException, InterruptedException {
        if (options.has(Option.RAW)) {
            shell.printRaw();
        }
        shell.waitFor(options.patience());
        shell.expect(servers);
        if (credentials != null) {
            shell.authenticateAs(credentials);
        }
        if (!options.command().isEmpty()) {
            return Commands.run(options.command(), shell);
        }
        if (TerminalOutput.console() == null) {
            return readStandardInput();
        }
        shell.out().println("Quorate " + SessionCommands.ownVersion() + ". `help` lists the commands, Ctrl-D leaves.");
        shell.begin();
        explainRefusals();
        try (EditedLines lines = new EditedLines(shell)) {
            return new PromptLoop(shell, lines).run();
        }
    }

    private int runAsZooKeepers(String servers, @Nullable String credentials) throws IOException, InterruptedException {
        if (!options.wantsJson()) {
            shell.out().println("Connecting to " + servers);
        }
        shell.connect(servers);
        if (credentials != null) {
            // If the server rejects them, the session ends, which is an event.
            var _ = Credentials.parse(credentials).sendWith(shell.client());
        }
        if (options.has(Option.WAIT) && !connected(shell.client(), options.timeoutMillis(), shell.err())) {
            return ShellExitCode.FAILED;
        }
        return options.command().isEmpty() ? interact() : Commands.run(options.command(), shell);
    }

    private static ClientSettings settings(ConnectString servers, ShellOptions options) {
        return ClientSettings.of(servers)
                .withSessionTimeout(Duration.ofMillis(options.timeoutMillis()))
                .withRequestTimeout(
                        Duration.ofMillis(Math.max(2L * options.timeoutMillis(), MIN_REQUEST_TIMEOUT_MILLIS)))
                .withReadOnlyAllowed(options.has(Option.READ_ONLY));
    }

    /// Waits for the connection. After the timeout, prints why the attempts that have ended by then have failed.
    static boolean connected(Client client, int timeoutMillis, PrintStream err) throws InterruptedException {
        if (client.awaitConnected(timeoutMillis).isConnected()) {
            return true;
        }
        err.println("No server answered within " + timeoutMillis + " ms: " + client.unanswered());
        return false;
    }

    private int interact() throws IOException, InterruptedException {
        boolean terminal = TerminalOutput.console() != null;
        shell.out().println("Welcome to ZooKeeper!");
        shell.out().println("JLine support is " + (terminal ? "enabled" : "disabled"));
        try (EditedLines lines = terminal ? new EditedLines(shell) : null) {
            greet();
            explainRefusals();
            return lines == null ? readStandardInput() : new PromptLoop(shell, lines).run();
        }
    }

    private int readStandardInput() throws IOException {
        return PromptLoop.reading(SavedText.reader(System.in, PromptLoop.inputCharset()), shell)
                .run();
    }

    /// Waits briefly for the connection, and prints the servers that do not reply.
    private void greet() throws InterruptedException {
        Client client = shell.client();
        long deadline =
                System.nanoTime() + Duration.ofMillis(FIRST_CONNECT_MILLIS).toNanos();
        while (client.awaitConnected(GLANCE_MILLIS) == ConnectionState.CONNECTING && System.nanoTime() < deadline) {
            String unanswered = client.unanswered();
            if (!unanswered.isEmpty()) {
                shell.err().println("No server answers yet (" + unanswered + "). Still trying.");
                return;
            }
        }
        client.awaitEvents();
    }
}

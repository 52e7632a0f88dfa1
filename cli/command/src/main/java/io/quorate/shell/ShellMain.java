package io.quorate.shell;

import io.quorate.client.Client;
import io.quorate.client.ClientSettings;
import io.quorate.client.ConnectString;
import io.quorate.client.ConnectionState;
import io.quorate.command.ClientConfiguration;
import io.quorate.command.CommandException;
import io.quorate.command.Credentials;
import io.quorate.command.TerminalWriter;
import io.quorate.probe.Probe;
import io.quorate.probe.RunningServer;
import io.quorate.shell.commands.Commands;
import io.quorate.shell.commands.SessionCommands;
import io.quorate.shell.session.ExitCode;
import io.quorate.shell.session.ShellSession;
import io.quorate.shell.session.ShellStyle;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The main class of `zkCli.sh`. Exit codes: see {@link ExitCode}.
public final class ShellMain {
    private static final int MIN_REQUEST_TIMEOUT_MILLIS = 60_000;

    /// How long the first prompt waits for the connection, in order to show its state.
    private static final int FIRST_CONNECT_MILLIS = 2000;

    private static final int GLANCE_MILLIS = 20;

    private final ShellOptions options;
    private final ShellStyle style;
    private final boolean terminal;

    private ShellMain(ShellOptions options, ShellStyle style, boolean terminal) {
        this.options = options;
        this.style = style;
        this.terminal = terminal;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        run(arguments, ShellStyle.ZOOKEEPER);
    }

    static void run(String[] arguments, ShellStyle style) throws IOException, InterruptedException {
        // Znodes are UTF-8, whatever the console uses.
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        PrintStream err = new PrintStream(System.err, true, StandardCharsets.UTF_8);
        int code = run(arguments, style, TerminalOutput.isTerminal(), out, err);
        out.flush();
        err.flush();
        System.exit(code);
    }

    /// @return the exit code
    static int run(String[] arguments, ShellStyle style, boolean terminal, PrintStream out, PrintStream err)
            throws IOException, InterruptedException {
        try {
            ShellOptions options = ShellOptions.of(style, System.getenv(), arguments);
            if (options.wantsHelp()) {
                out.println(ShellOptions.usage(style));
                out.print(Commands.summary(style));
                return ExitCode.OK;
            }
            if (options.wantsVersion()) {
                out.println("ZooKeeper CLI version: " + SessionCommands.version());
                return ExitCode.OK;
            }
            return new ShellMain(options, style, terminal).run(out, err);
        } catch (CommandException e) {
            err.println(e.getMessage());
            return e.exitCode();
        }
    }

    private int run(PrintStream out, PrintStream err) throws IOException, InterruptedException {
        ClientConfiguration configuration;
        UnaryOperator<ClientSettings> secured;
        try {
            configuration = ClientConfiguration.read(options.configuration(), System.getenv());
            secured = configuration.sessions();
        } catch (CommandException e) {
            err.println(e.sentence());
            return ExitCode.UNREADABLE_CONFIGURATION;
        }
        try (ShellSession shell =
                new ShellSession(style, servers -> secured.apply(settings(ClientSettings.of(servers))), out, err)) {
            if (terminal) {
                shell.useTerminal(TerminalOutput.prompt());
            }
            if (options.wantsJson()) {
                shell.printJson();
            }
            int code = switch (style) {
                case ZOOKEEPER -> runAsZooKeepers(shell, configuration.configuredCredentials(), secured);
                case QUORATE -> runOwn(shell, configuration.credentials(options.credentials()), secured);
            };
            if (code != ExitCode.OK) {
                explainRefusals(shell, secured);
            }
            return code;
        }
    }

    /// A session cannot tell a server that refuses its TLS settings from one that has no leader.
    private static void explainRefusals(ShellSession shell, UnaryOperator<ClientSettings> secured)
            throws InterruptedException {
        if (shell.state() == ConnectionState.CONNECTING) {
            ClientSettings settings = secured.apply(ClientSettings.of(ConnectString.parse(shell.servers())));
            RunningServer.refusals(RunningServer.askBriefly(settings.servers().servers(), Probe.with(settings.tls())))
                    .forEach(shell.err()::println);
        }
    }

    private int runOwn(ShellSession shell, @Nullable String credentials, UnaryOperator<ClientSettings> secured)
            throws IOException, InterruptedException {
        if (options.wantsRaw()) {
            shell.printRaw();
        }
        shell.waitFor(options.patience());
        shell.expect(options.server());
        if (credentials != null) {
            shell.authenticateAs(credentials);
        }
        if (!options.command().isEmpty()) {
            return Commands.run(options.command(), shell);
        }
        if (TerminalOutput.console() == null) {
            return new PromptLoop(shell, plainLines(shell), false).run();
        }
        shell.out().println("Quorate " + SessionCommands.ownVersion() + ". `help` lists the commands, Ctrl-D leaves.");
        shell.begin();
        explainRefusals(shell, secured);
        boolean colours = TerminalWriter.wantsColours();
        try (LineSource lines = new EditedLines(shell, new OwnPrompt(shell, colours)::text)) {
            shell.useTerminal(lines::answer);
            return new PromptLoop(shell, lines, colours).run();
        }
    }

    private int runAsZooKeepers(ShellSession shell, @Nullable String credentials, UnaryOperator<ClientSettings> secured)
            throws IOException, InterruptedException {
        if (!options.wantsJson()) {
            shell.out().println("Connecting to " + options.server());
        }
        shell.connect(options.server());
        if (credentials != null) {
            // If the server rejects them, the session ends, which is an event.
            var unused = Credentials.parse(credentials).sendWith(shell.client());
        }
        if (options.waitsForConnection() && !connected(shell.client(), shell.err())) {
            return ExitCode.FAILED;
        }
        return options.command().isEmpty() ? interact(shell, secured) : Commands.run(options.command(), shell);
    }

    private ClientSettings settings(ClientSettings defaults) {
        return defaults.withSessionTimeout(Duration.ofMillis(options.timeoutMillis()))
                .withRequestTimeout(
                        Duration.ofMillis(Math.max(2L * options.timeoutMillis(), MIN_REQUEST_TIMEOUT_MILLIS)))
                .withReadOnlyAllowed(options.readOnly());
    }

    private boolean connected(Client client, PrintStream err) throws InterruptedException {
        if (client.awaitConnected(options.timeoutMillis()).isConnected()) {
            return true;
        }
        err.println("No server answered within " + options.timeoutMillis() + " ms: " + client.unanswered());
        return false;
    }

    private static int interact(ShellSession shell, UnaryOperator<ClientSettings> secured)
            throws IOException, InterruptedException {
        boolean terminal = TerminalOutput.console() != null;
        shell.out().println("Welcome to ZooKeeper!");
        shell.out().println("JLine support is " + (terminal ? "enabled" : "disabled"));
        try (LineSource lines = terminal ? new EditedLines(shell, null) : plainLines(shell)) {
            if (terminal) {
                shell.useTerminal(lines::answer);
            }
            greet(shell);
            explainRefusals(shell, secured);
            return new PromptLoop(shell, lines, terminal && TerminalWriter.wantsColours()).run();
        }
    }

    private static LineSource plainLines(ShellSession shell) {
        return new PlainLines(
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)), shell.out());
    }

    /// Waits briefly for the connection, and prints the servers that do not reply.
    private static void greet(ShellSession shell) throws InterruptedException {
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

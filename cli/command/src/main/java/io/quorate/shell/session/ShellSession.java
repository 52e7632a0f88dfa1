package io.quorate.shell.session;

import io.quorate.admin.Fields;
import io.quorate.client.Client;
import io.quorate.client.ClientSettings;
import io.quorate.client.ConnectString;
import io.quorate.client.ConnectionState;
import io.quorate.client.RequestException;
import io.quorate.client.ServerAddress;
import io.quorate.client.WatchEvent;
import io.quorate.command.CommandException;
import io.quorate.command.Credentials;
import io.quorate.command.PrintableText;
import io.quorate.probe.Probe;
import io.quorate.shell.format.JsonLine;
import io.quorate.subtree.Omissions;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The state that commands share: the current session, the output, and the history. Not thread-safe.
public final class ShellSession implements AutoCloseable {
    private static final ConnectTimeout GREETING = new ConnectTimeout(2000, false);

    private final ShellStyle style;
    private final Function<ConnectString, ClientSettings> settings;
    private final CommandHistory history;

    /// Sent again when a session with the same servers replaces an expired one.
    private final List<Credentials> credentials = new CopyOnWriteArrayList<>();

    private PrintStream out;
    private PrintStream err;
    private ConnectTimeout patience = ConnectTimeout.DEFAULT;
    private UnaryOperator<ClientSettings> login = UnaryOperator.identity();
    private String servers = "";
    // These are read by the event thread of the client.
    private volatile @Nullable Client client;
    private volatile boolean printsWatches = true;
    private volatile Consumer<String> notices;
    private volatile @Nullable Consumer<WatchEvent> listener;
    private EventLines eventLines = new EventLines(this::server);
    private volatile boolean closing;
    private boolean quit;
    private boolean json;
    private boolean raw;
    private String currentZnode = "/";
    private Omissions omissions = new Omissions();
    private volatile boolean terminal;
    private @Nullable UnaryOperator<@Nullable String> questions;

    /// @param settings for the servers of a connect string
    public ShellSession(
            ShellStyle style, Function<ConnectString, ClientSettings> settings, PrintStream out, PrintStream err) {
        this.style = style;
        this.settings = settings;
        this.out = out;
        this.err = err;
        this.history = new CommandHistory(style);
        this.notices = style == ShellStyle.QUORATE ? err::println : out::println;
    }

    public ShellStyle style() {
        return style;
    }

    public boolean isZkCli() {
        return style == ShellStyle.ZOOKEEPER;
    }

    public PrintStream out() {
        return out;
    }

    public PrintStream err() {
        return err;
    }

    /// Whether commands print JSON.
    public boolean printsJson() {
        return json;
    }

    public void printJson() {
        json = true;
        printsWatches = false;
    }

    public void say(Fields json) {
        out.println(JsonLine.of(json));
    }

    /// Whether data are printed exactly as stored, without a line end: bytes written to {@link #out()}.
    public boolean printsRaw() {
        return raw;
    }

    public void printRaw() {
        raw = true;
    }

    public CommandHistory history() {
        return history;
    }

    /// A word of an advised command, as the user has to type it.
    public String quoted(String word) {
        return history.quoted(word);
    }

    /// Receives what the running command leaves out of a subtree. They are reported when it ends.
    public Omissions omissions() {
        return omissions;
    }

    /// Begins the omissions of the next command.
    public Omissions newOmissions() {
        omissions = new Omissions();
        return omissions;
    }

    /// To which paths are relative; null if only absolute paths are valid, as in `zkCli.sh`.
    public @Nullable String currentZnode() {
        return style == ShellStyle.QUORATE ? currentZnode : null;
    }

    public void changeZnode(String path) {
        currentZnode = path;
    }

    /// Whether a terminal shows the output, so that control characters in it take effect.
    public boolean isTerminal() {
        return terminal;
    }

    /// @param prompt prints a question and returns the answer, null at the end of the input; null if nobody can be
    ///     asked
    public void useTerminal(@Nullable UnaryOperator<@Nullable String> prompt) {
        if (!terminal) {
            out = new TerminalStream(out);
            err = new TerminalStream(err);
        }
        terminal = true;
        questions = prompt;
    }

    /// Asks for confirmation. Returns true for `y` and `yes`, and if there is no terminal, as in scripts.
    public boolean confirms(String question) {
        if (questions == null) {
            return true;
        }
        String answer = questions.apply(PrintableText.lines(question) + " [y/N] ");
        return answer != null
                && (answer.strip().equalsIgnoreCase("y") || answer.strip().equalsIgnoreCase("yes"));
    }

    /// Prints events with `lines`, which must not disturb the line that is being typed.
    public void printEventsWith(Consumer<String> lines) {
        notices = lines;
    }

    public boolean printsWatches() {
        return printsWatches;
    }

    public void printWatches(boolean on) {
        printsWatches = on;
    }

    /// How long commands of `quorate shell` wait for a server.
    public void waitFor(ConnectTimeout longest) {
        patience = longest;
    }

    /// For `zkCli.sh`, which logs in when it opens a session.
    public void logInWith(UnaryOperator<ClientSettings> addsLogin) {
        login = addsLogin;
    }

    /// Warns that the next session has no SASL login, and prints the event that ZooKeeper's shell prints.
    public void onFailedLogin(String reason) {
        err.println("Warning: connecting without a SASL login. " + reason);
        onEvent(new WatchEvent(WatchEvent.State.AUTH_FAILED, WatchEvent.Type.NONE, null, WatchEvent.NO_ZXID));
    }

    /// The connect string of the session, or of the last one.
    public String servers() {
        return servers;
    }

    /// The server of the current connection, or of the last one; before the first the connect string.
    public String server() {
        Client open = client;
        ServerAddress address = open == null ? null : open.server();
        return address == null ? servers : address.toString();
    }

    public ConnectionState state() {
        Client open = client;
        return open == null ? ConnectionState.CLOSED : open.state();
    }

    /// The current session. `quorate shell` waits for its connection, and opens a session if there was none yet or if
    /// the last one has expired.
    ///
    /// @throws CommandException if there is no session, or no connection in time
    public Client client() throws InterruptedException {
        Client open = client;
        if (style == ShellStyle.QUORATE) {
            if (open == null || open.state() == ConnectionState.EXPIRED) {
                open = open(settingsFor(servers));
                client = open;
            } else if (open.state().isFinal()) {
                throw new CommandException("There is no session; `connect` opens one.");
            }
            patience.await(open, ConnectString.parse(servers));
        } else if (open == null || open.state().isFinal()) {
            out.println("Not connected");
            if (open != null && open.state() != ConnectionState.CLOSED) {
                err.println("The last session ended as " + open.state() + "; `connect` begins a new one.");
            }
            throw new CommandException("");
        }
        return open;
    }

    /// Names the servers for the first command, which opens the session.
    ///
    /// @throws CommandException if the connect string is invalid
    public void expect(String to) {
        settingsFor(to);
        servers = to;
    }

    /// Opens the expected session before the first prompt. If no server answers soon, says so and goes on.
    public void begin() throws InterruptedException {
        Client open = open(settingsFor(servers));
        client = open;
        try {
            GREETING.await(open, ConnectString.parse(servers));
        } catch (CommandException e) {
            eventLines.markDisconnectReported();
            err.println(e.getMessage() + (open.state().isFinal() ? "" : ". Still trying."));
        }
    }

    /// Closes the session, if there is one, and opens another. `quorate shell` first waits for the connection of the
    /// new one, and keeps the old one if no server answers.
    public void connect(String to) throws InterruptedException {
        ClientSettings wanted = settingsFor(to);
        if (style == ShellStyle.ZOOKEEPER) {
            disconnect();
            servers = to;
            client = Client.open(login.apply(wanted), this::onEvent);
            return;
        }
        boolean same = to.equals(servers);
        List<Credentials> kept = List.copyOf(credentials);
        if (!same) {
            // Do not send these credentials to other servers.
            credentials.clear();
        }
        Client next = open(wanted);
        try {
            patience.await(next, ConnectString.parse(to));
        } catch (CommandException | InterruptedException e) {
            next.close();
            credentials.clear();
            credentials.addAll(kept);
            throw e;
        }
        disconnect();
        client = next;
        servers = to;
        currentZnode = same ? currentZnode : "/";
    }

    private Client open(ClientSettings wanted) {
        EventLines lines = new EventLines(this::server);
        eventLines = lines;
        Client opened = Client.open(wanted, event -> printEvent(event, lines));
        for (Credentials each : credentials) {
            // If the server rejects them, the session ends, which is an event.
            CompletableFuture<Void> ignored = each.sendWith(opened);
        }
        return opened;
    }

    private ClientSettings settingsFor(String to) {
        try {
            return settings.apply(ConnectString.parse(to));
        } catch (IllegalArgumentException e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        }
    }

    /// For four-letter words, with the TLS settings of the session.
    public Probe probe() {
        return Probe.with(settingsFor(servers).tls());
    }

    /// Opens a separate session with other servers. The caller closes it.
    public Client openClient(String to) throws InterruptedException {
        Client opened = Client.open(login.apply(settingsFor(to)), ignored -> {});
        if (style == ShellStyle.QUORATE) {
            try {
                patience.await(opened, ConnectString.parse(to));
            } catch (CommandException | InterruptedException e) {
                opened.close();
                throw e;
            }
        }
        return opened;
    }

    public void disconnect() {
        Client open = client;
        if (open != null) {
            open.close();
            try {
                open.awaitEvents();
            } catch (InterruptedException ignored) {
                Thread.currentThread().interrupt();
            }
        }
    }

    public void quit() {
        quit = true;
        disconnect();
    }

    public boolean hasQuit() {
        return quit;
    }

    /// Adds an identity to the session, and to the sessions that replace it when it expires.
    public void addAuth(String scheme, byte[] secret) throws InterruptedException {
        Credentials added = new Credentials(scheme, secret);
        await(added.sendWith(client()));
        credentials.add(added);
    }

    /// Adds an identity, as `user:password`, to the session that is opened next.
    ///
    /// @throws CommandException if it does not have this form
    public void authenticateAs(String pair) {
        credentials.add(Credentials.parse(pair));
    }

    /// Waits for a reply, and for the output of all events that came before it.
    ///
    /// @throws RequestException if it failed
    public <T> T await(CompletableFuture<T> call) throws InterruptedException {
        try {
            return Client.await(call);
        } finally {
            Client open = client;
            if (open != null) {
                open.awaitEvents();
            }
        }
    }

    /// Sends events to a command instead of printing them; null prints them again.
    public void sendEventsTo(@Nullable Consumer<WatchEvent> command) {
        listener = command;
    }

    /// Prints an event as `zkCli.sh` does.
    private void onEvent(WatchEvent event) {
        Consumer<WatchEvent> command = listener;
        if (command != null) {
            command.accept(event);
        } else if (printsWatches) {
            String line = System.lineSeparator();
            notice(line + "WATCHER::" + line + line + event);
        }
    }

    /// Prints an event as `quorate shell` does. Connection events are always printed.
    private void printEvent(WatchEvent event, EventLines lines) {
        if (event.state() == WatchEvent.State.AUTH_FAILED) {
            // The rejected credentials would also end the next session.
            credentials.clear();
        }
        String line = lines.describe(event);
        boolean ofWatch = event.type() != WatchEvent.Type.NONE;
        Consumer<WatchEvent> command = listener;
        if (command != null) {
            command.accept(event);
        }
        if (line != null && !closing && (!ofWatch || (printsWatches && command == null))) {
            notice(line);
        }
    }

    private void notice(String text) {
        notices.accept(terminal ? PrintableText.lines(text) : text);
    }

    /// Closes the session without printing its events.
    @Override
    public void close() {
        closing = true;
        printsWatches = false;
        Client open = client;
        if (open != null) {
            open.close();
        }
    }
}

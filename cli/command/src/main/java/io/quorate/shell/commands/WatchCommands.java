package io.quorate.shell.commands;

import io.quorate.admin.Fields;
import io.quorate.client.PersistentWatch;
import io.quorate.client.RequestException;
import io.quorate.client.WatchEvent;
import io.quorate.client.WatchKind;
import io.quorate.command.CommandException;
import io.quorate.shell.format.DataText;
import io.quorate.shell.format.JsonLine;
import io.quorate.shell.session.Arguments;
import io.quorate.shell.session.Command;
import io.quorate.shell.session.ShellSession;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicLong;

/// The commands for watches.
final class WatchCommands {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT);

    /// Events that wait to be printed.
    private static final int MAX_WAITING = 10_000;

    private WatchCommands() {}

    static List<Command> all() {
        return List.of(
                Command.named(
                                "addWatch",
                                "[-m mode] path # optional mode is one of [PERSISTENT, PERSISTENT_RECURSIVE] - default is"
                                        + " PERSISTENT_RECURSIVE")
                        .words(1, 1)
                        .flag("m", "mode", "PERSISTENT or PERSISTENT_RECURSIVE")
                        .examples("addWatch /app")
                        .does("set a persistent watch", WatchCommands::addWatch),
                Command.named("watch", "[-n count] path")
                        .flag("n", "count", "stop after this number of changes")
                        .examples("watch /app", "watch -n 1 /app/ready")
                        .does("print changes of a subtree as they happen, until Ctrl-C", WatchCommands::watch),
                Command.named("removewatches", "path [-c|-d|-a] [-l]")
                        .flag("c", "of the children")
                        .flag("d", "of the data")
                        .flag("p", "persistent ones")
                        .flag("r", "persistent recursive ones")
                        .flag("a", "all (default)")
                        .flag("l", "remove them locally even without a connection")
                        .examples("removewatches /app")
                        .does("remove watches", WatchCommands::removeWatches),
                Command.named("printwatches", "on|off")
                        .words(0, 1)
                        .examples("printwatches off")
                        .does("turn the output of events on or off", WatchCommands::printWatches));
    }

    private static void addWatch(Arguments arguments, ShellSession shell) throws InterruptedException {
        String mode = arguments.value("m");
        PersistentWatch watch = switch (mode == null ? "PERSISTENT_RECURSIVE" : mode.toUpperCase(Locale.ROOT)) {
            case "PERSISTENT" -> PersistentWatch.PERSISTENT;
            case "PERSISTENT_RECURSIVE" -> PersistentWatch.PERSISTENT_RECURSIVE;
            default -> throw arguments.wrong("Unknown mode: " + mode);
        };
        shell.await(shell.client().addWatch(arguments.path(0), watch));
        new Output(shell).silent(arguments.path(0));
    }

    private static void watch(Arguments arguments, ShellSession shell) throws InterruptedException {
        String path = arguments.path(0);
        int left = arguments.number("n", Integer.MAX_VALUE);
        BlockingQueue<WatchEvent> events = new ArrayBlockingQueue<>(MAX_WAITING);
        AtomicLong missed = new AtomicLong();
        shell.sendEventsTo(event -> {
            if (!events.offer(event)) {
                missed.incrementAndGet();
            }
        });
        try {
            shell.await(shell.client().addWatch(path, PersistentWatch.PERSISTENT_RECURSIVE));
            while (left > 0) {
                WatchEvent event = events.take();
                if (event.type() != WatchEvent.Type.NONE) {
                    printEvent(event, shell);
                    left--;
                } else if (shell.state().isFinal()) {
                    throw new CommandException("The session has ended: " + shell.state());
                }
                long unseen = missed.getAndSet(0);
                if (unseen > 0) {
                    new Output(shell).note(unseen + " changes came too fast and are not shown");
                }
            }
        } finally {
            // Also after Ctrl-C, which interrupts this thread.
            removeWatch(path, shell);
            shell.sendEventsTo(null);
        }
    }

    private static void removeWatch(String path, ShellSession shell) throws InterruptedException {
        if (shell.state().isFinal()) {
            return;
        }
        try {
            shell.await(shell.client().removeWatches(path, WatchKind.PERSISTENT_RECURSIVE, true));
        } catch (RequestException ignored) {
            // There is none, as it could not be set.
        }
    }

    /// Prints an event with the current data of the znode, which may be newer.
    private static void printEvent(WatchEvent event, ShellSession shell) throws InterruptedException {
        String path = String.valueOf(event.path());
        String what = event.type().name().replace("NODE_", "").replace('_', ' ').toLowerCase(Locale.ROOT);
        byte[] data = null;
        if (event.type() != WatchEvent.Type.NODE_DELETED) {
            try {
                data = shell.await(shell.client().getData(path, false)).data();
            } catch (RequestException ignored) {
                // The znode was deleted meanwhile, or cannot be read.
            }
        }
        if (shell.printsJson()) {
            shell.say(new Fields()
                    .with("event", what)
                    .with("path", path)
                    .with("zxid", "0x" + Long.toHexString(event.zxid()))
                    .with(JsonLine.data(data)));
        } else {
            String text = data == null
                    ? ""
                    : "  " + DataText.text(data).lines().findFirst().orElse("");
            new Output(shell)
                    .line(TIME.format(LocalTime.now(ZoneId.systemDefault()))
                            + "  %-12s  ".formatted(what)
                            + path
                            + text);
        }
    }

    private static void removeWatches(Arguments arguments, ShellSession shell) throws InterruptedException {
        WatchKind kind = WatchKind.ANY;
        if (arguments.has("c")) {
            kind = WatchKind.CHILDREN;
        } else if (arguments.has("d")) {
            kind = WatchKind.DATA;
        } else if (arguments.has("p")) {
            kind = WatchKind.PERSISTENT;
        } else if (arguments.has("r")) {
            kind = WatchKind.PERSISTENT_RECURSIVE;
        }
        shell.await(shell.client().removeWatches(arguments.path(0), kind, arguments.has("l")));
        new Output(shell).silent(arguments.path(0));
    }

    private static void printWatches(Arguments arguments, ShellSession shell) {
        if (arguments.count() == 0) {
            String state = shell.printsWatches() ? "on" : "off";
            new Output(shell).result("printwatches is " + state, new Fields().with("printwatches", state));
            return;
        }
        switch (arguments.word(0).toLowerCase(Locale.ROOT)) {
            case "on" -> shell.printWatches(true);
            case "off" -> shell.printWatches(false);
            default -> throw arguments.wrong("Neither on nor off: " + arguments.word(0));
        }
    }
}

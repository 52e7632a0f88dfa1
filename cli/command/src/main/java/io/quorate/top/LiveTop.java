package io.quorate.top;

import io.quorate.client.ServerAddress;
import io.quorate.command.TerminalWriter;
import io.quorate.probe.Probe;
import java.io.IOException;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jline.terminal.Size;

/// `quorate top` at a terminal. Keys and replies arrive in other threads; the one that runs this applies them and
/// draws.
final class LiveTop implements ServerPoll.Listener, FullScreen.Listener {
    /// Redraw even without events, to update the clock and the time since a server's last reply.
    private static final long REDRAW_MILLIS = 500;

    private static final int MAX_EVENTS = 1_000;

    private final List<ServerAddress> addresses;
    private final int delaySeconds;
    private final Probe probe;
    private final Ensemble ensemble;
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>(MAX_EVENTS);
    private volatile boolean ended;

    private interface Event {
        void apply(TopScreen screen, FullScreen terminal) throws IOException, InterruptedException;
    }

    LiveTop(List<ServerAddress> addresses, Probe probe, int delaySeconds) {
        this.probe = probe;
        this.addresses = addresses;
        this.delaySeconds = delaySeconds;
        ensemble = new Ensemble(addresses);
    }

    /// Blocks until the user quits.
    ///
    /// @throws IOException if there is no terminal that can be drawn on
    void run() throws IOException, InterruptedException {
        try (FullScreen terminal = new FullScreen(this)) {
            TopScreen screen =
                    new TopScreen(ensemble, delaySeconds, TerminalWriter.wantsColours(), terminal.canShow('↓'));
            try (ServerPoll poll = new ServerPoll(addresses, probe, screen.plan(), this)) {
                while (!ended && !screen.hasEnded()) {
                    ensemble.observe(System.nanoTime(), now());
                    draw(screen, terminal);
                    Event event = events.poll(REDRAW_MILLIS, TimeUnit.MILLISECONDS);
                    for (; event != null; event = events.poll()) {
                        event.apply(screen, terminal);
                    }
                    poll.follow(screen.plan());
                }
            }
        }
    }

    private static void draw(TopScreen screen, FullScreen terminal) {
        Size size = terminal.size();
        // The last column stays free: terminals do not agree on the width of all characters.
        terminal.draw(size, screen.lines(size.getColumns() - 1, size.getRows(), System.nanoTime(), now()));
    }

    private static LocalTime now() {
        return LocalTime.now(ZoneId.systemDefault());
    }

    @Override
    public void update(Consumer<Ensemble> update) throws InterruptedException {
        events.put((screen, terminal) -> update.accept(ensemble));
    }

    @Override
    public void pressed(Key key, String character) {
        add((screen, terminal) -> screen.press(key, character, System.nanoTime()));
    }

    @Override
    public void ended() {
        ended = true;
        add((screen, terminal) -> {});
    }

    @Override
    public void suspended() {
        add((screen, terminal) -> {
            terminal.leave();
            // Java cannot stop its own process.
            Process stop = new ProcessBuilder(
                            "kill",
                            "-STOP",
                            Long.toString(ProcessHandle.current().pid()))
                    .start();
            int unused = stop.waitFor();
            terminal.enter();
        });
    }

    @Override
    public void continued() {
        add((screen, terminal) -> terminal.enter());
    }

    /// If the queue is full, the key is dropped, as on any busy terminal.
    private void add(Event event) {
        boolean unused = events.offer(event);
    }
}

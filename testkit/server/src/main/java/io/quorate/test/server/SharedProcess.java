package io.quorate.test.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/// Runs all ensembles of a test JVM whose Java is too old for the servers.
///
/// Requests come on standard input, and replies go to standard output, in any order. Unlike a port, the pipes are
/// closed to other users, and end with the test JVM. Each message is a line of URL-encoded words:
///
/// ```
/// ID start OPTION_COUNT OPTION... [PROPERTY VALUE]...     the result names the ensemble
/// ID command ENSEMBLE COMMAND
/// ID close ENSEMBLE
/// reply ID ok|argument|state RESULT_OR_ERROR
/// ```
public final class SharedProcess implements Runnable {
    /// A larger heap is shrunk after an ensemble is closed.
    private static final long SMALL_HEAP_BYTES = 64 << 20;

    /// Limits the rate of full collections.
    private static final long SHRINK_DELAY_SECONDS = 2;

    private record Running(Commands commands, JvmSettings settings) {}

    private final PrintStream replies = System.out;
    private final Map<String, Running> ensembles = new ConcurrentHashMap<>();
    private final AtomicBoolean shrinkScheduled = new AtomicBoolean();

    /// Serves requests until standard input is closed, and then ends the process.
    @Override
    public void run() {
        // Login modules print their debug output there.
        System.setOut(System.err);
        try (var requests = new BufferedReader(new InputStreamReader(System.in, UTF_8))) {
            for (String line = requests.readLine(); line != null; line = requests.readLine()) {
                String request = line;
                Thread.ofPlatform().daemon().name("request").start(() -> serve(request));
            }
        } catch (IOException ignored) {
            // Treat a read error as end-of-stream.
        }
        Runtime.getRuntime().halt(0);
    }

    private void serve(String line) {
        List<String> words = Arrays.stream(line.split(" ", -1))
                .map(word -> URLDecoder.decode(word, UTF_8))
                .toList();
        String id = words.getFirst();
        try {
            reply(id, "ok", execute(id, words.get(1), words.subList(2, words.size())));
        } catch (IllegalArgumentException e) {
            reply(id, "argument", String.valueOf(e.getMessage()));
        } catch (IllegalStateException e) {
            reply(id, "state", String.valueOf(e.getMessage()));
        } catch (Throwable e) {
            System.getLogger(SharedProcess.class.getName()).log(System.Logger.Level.ERROR, "A request has failed", e);
            reply(id, "state", "the ensemble has failed: " + e);
        }
    }

    private void reply(String id, String kind, String text) {
        replies.println("reply " + id + " " + kind + " " + URLEncoder.encode(text, UTF_8));
        replies.flush();
    }

    private String execute(String id, String name, List<String> arguments) {
        return switch (name) {
            case "start" -> {
                ensembles.put(id, start(arguments));
                yield id;
            }
            case "command" -> command(arguments.get(0), arguments.get(1));
            case "close" -> {
                close(arguments.getFirst());
                yield "";
            }
            default ->
                throw new IllegalStateException(
                        "unknown request '" + name + "'; use the same version of quorate-test and quorate-test-server");
        };
    }

    private static Running start(List<String> arguments) {
        int optionsEnd = 1 + Integer.parseInt(arguments.getFirst());
        var properties = new HashMap<String, String>();
        for (int i = optionsEnd; i < arguments.size(); i += 2) {
            properties.put(arguments.get(i), arguments.get(i + 1));
        }
        var settings = new JvmSettings(properties);
        return new Running(settings.call(() -> new Commands(arguments.subList(1, optionsEnd))), settings);
    }

    private String command(String ensemble, String command) {
        Running running = ensembles.get(ensemble);
        if (running == null) {
            throw new IllegalStateException("the ensemble is closed");
        }
        return running.settings().call(() -> running.commands().apply(command));
    }

    private void close(String ensemble) {
        Running running = ensembles.get(ensemble);
        if (running != null) {
            // Removed last, so that a concurrent close also waits for the ports.
            running.commands().close();
            ensembles.remove(ensemble);
            shrinkHeapSoon();
        }
    }

    /// The collector returns memory only in a full collection, which an idle process never reaches.
    private void shrinkHeapSoon() {
        if (Runtime.getRuntime().totalMemory() > SMALL_HEAP_BYTES && !shrinkScheduled.getAndSet(true)) {
            CompletableFuture.delayedExecutor(SHRINK_DELAY_SECONDS, TimeUnit.SECONDS)
                    .execute(() -> {
                        shrinkScheduled.set(false);
                        System.gc();
                    });
        }
    }
}

package io.quorate.runtime.configuration;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// How `quorate reload` reaches a server: it creates the empty file `reload-ID.request` in `dataDir`, and the server
/// replaces it with `reload-ID.reply`. So the right to write there is the only credential, and no port is needed.
/// A signal has no reply, and the path of a Unix socket is limited to about 100 bytes.
public final class ReloadRequests {
    private static final Logger LOG = LoggerFactory.getLogger(ReloadRequests.class);

    /// How often a server calls {@link #answerNew}. The command of each release waits at least a second.
    public static final Duration INTERVAL = Duration.ofMillis(500);

    private static final Pattern NAME = Pattern.compile("reload-[0-9a-f-]{36}\\.(request|draft|reply)");
    private static final Duration ABANDONED_AFTER = Duration.ofMinutes(10);
    private static final int MAX_REPLY_BYTES = 1 << 20;
    private static final String RELOADED = "reloaded\n";
    private static final String REJECTED = "rejected\n";

    /// @param isReloaded false if a file is invalid, or a changed credential is not in effect
    /// @param text for a person
    public record Reply(boolean isReloaded, String text) {}

    /// The files of one request. Closing it withdraws the request, and deletes the reply.
    public record Request(Path dataDir, String name) implements AutoCloseable {
        public static Request send(Path dataDir) throws IOException {
            Request request = new Request(dataDir, "reload-" + UUID.randomUUID());
            Files.createFile(request.file("request"));
            return request;
        }

        private Path file(String ending) {
            return dataDir.resolve(name + "." + ending);
        }

        public boolean isTaken() {
            return !Files.exists(file("request"));
        }

        /// Null if there is none yet. Follows no link, as the caller may be root.
        public @Nullable Reply reply() throws IOException {
            if (!Files.isRegularFile(file("reply"))) {
                return null;
            }
            try (InputStream in = Files.newInputStream(file("reply"), LinkOption.NOFOLLOW_LINKS)) {
                String text = new String(in.readNBytes(MAX_REPLY_BYTES), StandardCharsets.UTF_8);
                return new Reply(text.startsWith(RELOADED), text.substring(text.indexOf('\n') + 1));
            }
        }

        private void answer(Reply reply) throws IOException {
            String text = (reply.isReloaded() ? RELOADED : REJECTED) + reply.text();
            Files.write(file("draft"), text.getBytes(StandardCharsets.UTF_8), StandardOpenOption.CREATE_NEW);
            Files.move(file("draft"), file("reply"), StandardCopyOption.ATOMIC_MOVE);
        }

        @Override
        public void close() throws IOException {
            Files.deleteIfExists(file("request"));
            Files.deleteIfExists(file("reply"));
        }
    }

    private final Path dataDir;
    private final Supplier<Reply> reload;
    private long modifiedMillis;

    /// The server's side. Not thread-safe.
    public ReloadRequests(Path dataDir, Supplier<Reply> reload) {
        this.dataDir = dataDir;
        this.reload = reload;
    }

    /// Costs one system call if the directory is unchanged. Coarse modification times can hide a request from it.
    public void answerNew() {
        long before = modifiedMillis;
        modifiedMillis = dataDir.toFile().lastModified();
        if (modifiedMillis != before) {
            answerAll();
        }
    }

    /// Also deletes the replies that interrupted commands have left.
    public void answerAll() {
        String[] names =
                dataDir.toFile().list((directory, name) -> NAME.matcher(name).matches());
        for (String name : names == null ? new String[0] : names) {
            Path file = dataDir.resolve(name);
            try {
                if (name.endsWith(".request")) {
                    if (Files.deleteIfExists(file)) {
                        new Request(dataDir, name.substring(0, name.indexOf('.'))).answer(reload.get());
                    }
                } else if (System.currentTimeMillis() - file.toFile().lastModified() > ABANDONED_AFTER.toMillis()) {
                    Files.deleteIfExists(file);
                }
            } catch (IOException e) {
                LOG.warn("Cannot reply to `quorate reload`: {}", e.toString());
            }
        }
    }
}

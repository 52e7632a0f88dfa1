package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.apache.ApacheServer;
import io.quorate.harness.Eventually;
import io.quorate.model.Acl;
import io.quorate.recipe.LockKind;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// After an `Error` on one of its threads, a client goes on, or closes and tells every caller and holder.
final class ErrorsTest {
    private static final Duration PATIENCE = Eventually.TIMEOUT;

    @TempDir
    private static Path directory;

    @AutoClose
    private static ApacheServer server;

    private final AtomicBoolean failsRead = new AtomicBoolean();
    private final AtomicBoolean failsWrite = new AtomicBoolean();

    @BeforeAll
    static void startServer() {
        server = new ApacheServer(directory);
    }

    private static void failOnce(AtomicBoolean fails) {
        if (fails.getAndSet(false)) {
            throw new OutOfMemoryError("planted");
        }
    }

    private final class FailingSocket extends Socket {
        FailingSocket(ServerAddress address) throws IOException {
            super(address.host(), address.port());
        }

        @Override
        public InputStream getInputStream() throws IOException {
            return new FilterInputStream(super.getInputStream()) {
                @Override
                public int read(byte[] bytes, int offset, int length) throws IOException {
                    int count = in.read(bytes, offset, length);
                    failOnce(failsRead);
                    return count;
                }
            };
        }

        @Override
        public OutputStream getOutputStream() throws IOException {
            return new FilterOutputStream(super.getOutputStream()) {
                @Override
                public void write(byte[] bytes, int offset, int length) throws IOException {
                    failOnce(failsWrite);
                    out.write(bytes, offset, length);
                }
            };
        }
    }

    private static ClientSettings settings() {
        return ClientSettings.of(ConnectString.parse(server.address()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSessionOutlastsALackOfMemory(boolean inWriter) throws Exception {
        try (Client client = Client.open(settings(), (address, _) -> new FailingSocket(address), _ -> {})) {
            assertThat(Client.await(client.exists("/", false))).isPresent();
            var session = client.sessionId();

            (inWriter ? failsWrite : failsRead).set(true);

            assertThat(client.exists("/", false))
                    .failsWithin(PATIENCE)
                    .withThrowableThat()
                    .withMessageContaining("ConnectionLoss");
            assertThat(Client.await(client.exists("/", false))).isPresent();
            assertThat(client.sessionId()).isEqualTo(session);
        }
    }

    @Test
    void aListenerGetsEventsAfterItsError() throws Exception {
        var states = new CopyOnWriteArrayList<WatchEvent>();
        try (Client client = Client.open(settings(), event -> {
            states.add(event);
            throw new StackOverflowError("planted");
        })) {
            assertThat(Client.await(client.exists("/", false))).isPresent();
        }
        Eventually.holds("the event of the close arrives", () -> states.size() == 2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anErrorInARecipeEndsAllLeasesAndWaits(boolean onTimer) throws Exception {
        RecipeRunner runner = new RecipeRunner(settings(), List.of(), Acl.OPEN, new CoordinatorLog(false));
        runner.start();
        Lock lock = new Lock(new RecipeCalls(runner, settings(), true), "/lock-" + onTimer, LockKind.MUTEX);
        Lease lease = lock.acquire();
        var waiter = lock.acquireAsync();
        var lost = new CompletableFuture<Boolean>();
        lease.onLost(() -> lost.complete(true));
        Runnable failing = () -> {
            throw new OutOfMemoryError("planted");
        };

        if (onTimer) {
            runner.run(() -> runner.schedule(0, failing));
        } else {
            assertThatExceptionOfType(OutOfMemoryError.class).isThrownBy(() -> runner.run(failing));
        }

        assertThat(lost).succeedsWithin(PATIENCE);
        assertThat(waiter).failsWithin(PATIENCE);
        assertThat(runner.status.published.get().state()).isEqualTo(ConnectionState.CLOSED);
        assertThat(runner.status.published.get().lastFailure().orElseThrow()).hasMessageContaining("planted");
    }

    @Test
    void thousandsOfBlockedCallbacksAllBeginOnFewPlatformThreads() throws Exception {
        Callbacks callbacks = new Callbacks(Runnable::run);
        var begun = new CountDownLatch(5000);
        var onPlatform = new AtomicInteger();
        var unblock = new CompletableFuture<Boolean>();

        for (int i = 0; i < 5000; i++) {
            callbacks.runForLoss(() -> {
                onPlatform.addAndGet(Thread.currentThread().isVirtual() ? 0 : 1);
                begun.countDown();
                boolean _ = unblock.join();
            });
        }

        assertThat(begun.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
        assertThat(onPlatform).hasValueLessThan(100);
        unblock.complete(true);
        assertThat(callbacks.close()).succeedsWithin(PATIENCE);
    }
}

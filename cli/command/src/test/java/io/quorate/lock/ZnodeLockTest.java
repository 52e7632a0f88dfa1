package io.quorate.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.apache.ApacheServer;
import io.quorate.client.Client;
import io.quorate.client.ClientSettings;
import io.quorate.client.ConnectString;
import io.quorate.client.CreateMode;
import io.quorate.model.Acl;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ZnodeLockTest {
    private static final String PATH = "/locks/report";

    @TempDir
    private Path directory;

    private ApacheServer server;
    private ClientSettings settings;
    private final List<AutoCloseable> opened = new ArrayList<>();

    @BeforeEach
    void startServer() {
        server = new ApacheServer(directory);
        settings = ClientSettings.of(ConnectString.parse(server.address())).withSessionTimeout(Duration.ofSeconds(10));
    }

    @AfterEach
    void stopServer() throws Exception {
        for (AutoCloseable one : opened) {
            one.close();
        }
        server.close();
    }

    private ZnodeLock lock(String owner) {
        ZnodeLock lock = ZnodeLock.open(settings, PATH, owner);
        opened.add(lock);
        return lock;
    }

    /// Completes with the owner that it waits for.
    private static CompletableFuture<String> begin(ZnodeLock lock, CompletableFuture<Boolean> acquired) {
        CompletableFuture<String> waits = new CompletableFuture<>();
        Thread.ofVirtual().start(() -> {
            try {
                acquired.complete(lock.acquire(Long.MAX_VALUE, waits::complete));
            } catch (InterruptedException | RuntimeException e) {
                acquired.completeExceptionally(e);
            }
        });
        return waits;
    }

    @Test
    void theNextGetsTheLockWhenTheSessionOfTheOwnerEnds() throws Exception {
        ZnodeLock first = lock("first");
        assertThat(first.acquire(0, ignored -> {})).isTrue();
        assertThat(lock("impatient").acquire(0, ignored -> {})).isFalse();
        ZnodeLock second = lock("second");
        CompletableFuture<Boolean> acquired = new CompletableFuture<>();
        assertThat(begin(second, acquired).get(1, TimeUnit.MINUTES)).isEqualTo("first");
        assertThat(acquired).isNotDone();
        first.close();
        opened.get(1).close();
        assertThat(acquired.get(1, TimeUnit.MINUTES)).isTrue();
        assertThat(second.zxid()).isGreaterThan(first.zxid());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "_c_0dd5ae4c-1b4f-4d5e-8e0b-0c1c5d4a9f11-lock-",
                "f1b0cbd5d2f24e6f8d4e4f2a3c5b6d7e__lock__",
                "f1b0cbd5d2f24e6f8d4e4f2a3c5b6d7e__rlock__"
            })
    void itWaitsForClientsOfCuratorAndKazoo(String name) throws Exception {
        CompletableFuture<Boolean> acquired = new CompletableFuture<>();
        try (Client other = Client.open(settings, ignored -> {})) {
            for (String path : List.of("/locks", PATH)) {
                Client.await(other.create(path, new byte[0], Acl.OPEN, CreateMode.PERSISTENT, 0));
            }
            Client.await(other.create(PATH + "/" + name, new byte[0], Acl.OPEN, CreateMode.EPHEMERAL_SEQUENTIAL, 0));
            assertThat(begin(lock("mine"), acquired).get(1, TimeUnit.MINUTES)).isEmpty();
            assertThat(acquired).isNotDone();
        }
        assertThat(acquired.get(1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void znodesOfOtherKindsAreIgnored() throws Exception {
        try (Client other = Client.open(settings, ignored -> {})) {
            for (String path : List.of("/locks", PATH, PATH + "/note", PATH + "/lock-99999999999")) {
                Client.await(other.create(path, new byte[0], Acl.OPEN, CreateMode.PERSISTENT, 0));
            }
            assertThat(lock("mine").acquire(0, ignored -> {})).isTrue();
        }
    }

    /// It finds the znodes that it created before.
    @Test
    void aLostConnectionNeitherLosesThePlaceNorTakesASecondOne() throws Exception {
        ZnodeLock first = lock("first");
        assertThat(first.acquire(0, ignored -> {})).isTrue();
        ZnodeLock second = lock("second");
        CompletableFuture<Boolean> acquired = new CompletableFuture<>();
        CompletableFuture<String> waits = begin(second, acquired);
        server.cutConnections();
        assertThat(waits.get(1, TimeUnit.MINUTES)).isEqualTo("first");
        server.cutConnections();
        assertThat(first.confirm().exceptionally(ignored -> true).get(1, TimeUnit.MINUTES))
                .isTrue();
        assertThat(Client.await(second.client().getChildren(PATH, false)).names())
                .hasSize(4);
        first.close();
        assertThat(acquired.get(1, TimeUnit.MINUTES)).isTrue();
    }
}

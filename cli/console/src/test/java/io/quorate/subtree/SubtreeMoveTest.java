package io.quorate.subtree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.Client;
import io.quorate.client.ClientSettings;
import io.quorate.client.ConnectString;
import io.quorate.client.RequestException;
import io.quorate.model.Acl;
import io.quorate.model.Stat;
import io.quorate.runtime.Server;
import io.quorate.runtime.configuration.ConfigReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Changes between the reading of a subtree and its move that no data version shows.
@Timeout(60)
final class SubtreeMoveTest {
    private static Server server;
    private static Client client;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("zoo.cfg"), """
                dataDir=%s
                clientPort=0
                clientPortAddress=127.0.0.1
                admin.enableServer=false
                forceSync=no
                """.formatted(directory));
        server = Server.start(ConfigReader.read(List.of(file.toString()), new Properties()), _ -> {});
        client = Client.open(ClientSettings.of(ConnectString.parse("127.0.0.1:" + server.clientPort())), _ -> {});
        assertThat(client.awaitConnected(60_000).isConnected()).isTrue();
    }

    @AfterAll
    static void stop() {
        client.close();
        server.close();
    }

    private static void create(String path) throws InterruptedException {
        Client.await(new ExportedZnode(path, null, Acl.OPEN).create(client));
    }

    private static void recreate(String path) throws InterruptedException {
        Client.await(client.delete(path, 0));
        create(path);
    }

    private static SubtreeMove moveOf(String path) throws InterruptedException {
        ZnodeCopy read = new ZnodeReader(client, path, ZnodeReader.Scope.COPIES, Omissions.forbidden()).next();
        return new SubtreeMove(client, List.of(Objects.requireNonNull(read)), path, path + "-moved", 100_000);
    }

    @Test
    void aZnodeThatWasCreatedAgainOrHasAnotherAclStays() throws Exception {
        create("/a");
        SubtreeMove ofDeleted = moveOf("/a");
        recreate("/a");
        assertThatThrownBy(() -> ofDeleted.run(true)).hasMessageContaining("/a has changed meanwhile");

        SubtreeMove ofOpen = moveOf("/a");
        Client.await(client.setAcl("/a", Acl.READ_ONLY, 0));
        assertThatThrownBy(() -> ofOpen.run(true)).hasMessageContaining("/a has changed meanwhile");
        assertThat(Client.await(client.exists("/a-moved", false))).isEmpty();
    }

    @Test
    void theMultiItselfNoticesThatAChildWasCreatedAgain() throws Exception {
        create("/b");
        create("/b/child");
        Client.await(client.multi(SequenceCounter.check("/b", stat("/b"))));
        Stat before = stat("/b");
        recreate("/b/child");

        assertThatThrownBy(() -> Client.await(client.multi(SequenceCounter.check("/b", before))))
                .isInstanceOf(RequestException.class);
        assertThat(stat("/b").numChildren()).isOne();
    }

    private static Stat stat(String path) throws InterruptedException {
        return Client.await(client.exists(path, false)).orElseThrow();
    }
}

package example;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;

@Testcontainers(disabledWithoutDocker = true)
class ContainerTest {
    /** Only the image's name differs from a test with ZooKeeper. */
    @Container
    static final GenericContainer<?> SERVER = new GenericContainer<>("quorate:0.7.0")
            .withExposedPorts(2181)
            .waitingFor(Wait.forLogMessage(".*binding to port.*", 1));

    @Test
    void anEphemeralZnodeEndsWithItsSession() throws Exception {
        try (CuratorFramework reader = connect()) {
            try (CuratorFramework owner = connect()) {
                owner.create().withMode(CreateMode.EPHEMERAL).forPath("/worker");
                assertNotNull(reader.checkExists().forPath("/worker"));
            }
            assertNull(reader.checkExists().forPath("/worker"));
        }
    }

    private static CuratorFramework connect() {
        CuratorFramework client = CuratorFrameworkFactory.builder()
                .connectString(SERVER.getHost() + ":" + SERVER.getMappedPort(2181))
                // The addresses in /zookeeper/config are those inside the container.
                .ensembleTracker(false)
                .retryPolicy(new RetryOneTime(100))
                .build();
        client.start();
        return client;
    }
}

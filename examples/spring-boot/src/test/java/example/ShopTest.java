package example;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.test.Zk;
import io.quorate.test.ZkTest;
import org.apache.curator.framework.CuratorFramework;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.cloud.client.discovery.DiscoveryClient;

@ZkTest
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
class ShopTest {
    @Autowired
    DiscoveryClient discovery;

    @Autowired
    CuratorFramework curator;

    @Test
    void usesTheServersOfThisTest(Zk zk) {
        assertThat(curator.getZookeeperClient().getCurrentConnectionString()).isEqualTo(zk.connectString());
    }

    @Test
    void staysRegisteredWhenTheServersRestart(Zk zk) {
        assertThat(discovery.getInstances("shop")).hasSize(1);

        zk.restart();

        assertThat(discovery.getInstances("shop")).hasSize(1);
    }
}

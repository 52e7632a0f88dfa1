package io.quorate.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.Client;
import io.quorate.client.ClientSettings;
import io.quorate.client.ConnectString;
import io.quorate.model.ServerId;
import io.quorate.runtime.Server;
import io.quorate.runtime.configuration.ConfigReader;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RootRestrictionTest {
    @Test
    void rootIsClosedToOtherClientsOnce(@TempDir Path root) throws Exception {
        Map<String, String> keys = Map.of(
                "dataDir", root.resolve("server").toString(),
                "clientPort", "0",
                "preAllocSize", "64",
                "admin.enableServer", "false",
                "authProvider.1", "org.apache.zookeeper.server.auth.SASLAuthenticationProvider");
        try (Server server = Server.start(ConfigReader.of(new ServerId(1), keys, new Properties()), code -> {})) {
            var container = new FakeContainer(root);
            // With a JAAS file of the user's, the client does not log in.
            container.write(BitnamiLogins.FILE, "");
            container.set("ZOO_ENABLE_AUTH=yes", "ZOO_SERVER_USERS=a", "ZOO_SERVER_PASSWORDS=b");
            container.set("ZOO_PORT_NUMBER=" + server.clientPort()).start("bitnami");

            container.succeeds("restrict", "bitnami");

            ClientSettings settings = ClientSettings.of(ConnectString.parse("localhost:" + server.clientPort()));
            try (Client client = Client.open(settings, event -> {})) {
                assertThatThrownBy(() -> Client.await(client.getChildren("/", false)))
                        .hasMessageContaining("NoAuth");
            }
            container.start("bitnami");
            assertThat(container.exports()).doesNotContainKey("QUORATE_RESTRICT_ROOT");
        }
    }
}

package io.quorate.command;

import io.quorate.apache.ApacheServer;
import io.quorate.client.Client;
import io.quorate.client.ClientSettings;
import io.quorate.client.ConnectString;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// Gives each test an empty ZooKeeper server in this JVM, and a directory.
public abstract class AtApacheServer {
    @TempDir
    protected Path directory;

    @AutoClose
    protected ApacheServer server;

    @BeforeEach
    protected final void startApache() {
        server = new ApacheServer(directory.resolve("server"));
    }

    protected final Client openClient() {
        return Client.open(ClientSettings.of(ConnectString.parse(server.address())), _ -> {});
    }
}

package io.quorate.launch;

import io.quorate.client.Client;
import io.quorate.client.ClientSettings;
import io.quorate.client.ConnectString;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Idle clients that are connected just before the user causes a change of leader, and closed soon after. With them,
/// a user who has no client yet can see that connections survive.
final class SampleClients {
    private static final long CONNECT_MILLIS = 2_000;

    /// Longer than a server holds its clients by default.
    private static final long LIFE_NANOS = TimeUnit.SECONDS.toNanos(6);

    private final List<Client> clients = new ArrayList<>();
    private long connectedNanos;

    /// Connects one to each of these servers, and keeps the earlier ones for longer.
    void connect(List<LocalServer> servers) throws InterruptedException {
        List<Client> opened = servers.stream()
                .map(server -> Client.open(ClientSettings.of(ConnectString.parse(server.address())), ignored -> {}))
                .toList();
        clients.addAll(opened);
        for (Client client : opened) {
            client.awaitConnected(CONNECT_MILLIS);
        }
        connectedNanos = System.nanoTime();
    }

    /// Does not block.
    void closeIfDue() {
        if (System.nanoTime() - connectedNanos > LIFE_NANOS) {
            clients.forEach(client -> Thread.ofVirtual().name("close-session").start(client::close));
            clients.clear();
        }
    }
}

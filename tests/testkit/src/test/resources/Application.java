package example;

import io.quorate.client.*;
import io.quorate.model.*;
import io.quorate.protocol.client.*;
import io.quorate.sasl.Login;
import io.quorate.test.Zk;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/// Uses the client with TLS and SASL, for `OlderJavaTest`. A resource, because it is compiled for Java 11.
public final class Application {
    public static void main(String[] arguments) throws Exception {
        var builder = Zk.builder().set("secureClientPort", 0).set("ssl.clientAuth", "none");
        builder.set("ssl.keyStore.location", System.getProperty("javax.net.ssl.trustStore"));
        try (Zk zk = builder.set("ssl.keyStore.password", "secret").start()) {
            ClientSettings settings = ClientSettings.of(ConnectString.parse(zk.secureConnectString()))
                    .withTls(new Tls(SSLContext.getDefault(), true))
                    .withSasl(new Sasl(Login.withPassword("bob", "secret"), null, "zookeeper", false));
            useClient(settings);
            useRecipes(settings, zk);
        }
        System.out.println("Stat extends " + Stat.class.getSuperclass().getSimpleName());
    }

    private static void useClient(ClientSettings settings) throws Exception {
        try (Client client = Client.open(settings, event -> {})) {
            System.out.println(client.whoAmI().get());
            client.create("/a", new byte[1], Acl.OPEN, CreateMode.PERSISTENT, 0).get();
            Stat before = client.exists("/a", true).get().orElseThrow();
            Stat same = client.getAllChildren("/a").get().stat();
            client.multi(List.of(new Request.Check("/a", 0), new Request.SetData("/a", null, 0))).get();
            Stat after = client.getData("/a", false).get().stat();
            System.out.println("equal: " + before.equals(same) + " " + before.equals(after));
            System.out.println("same hash: " + (before.hashCode() == same.hashCode()));
            System.out.println(new Request.Check("/a", after.version()));
        }
    }

    private static void takeTurns(Coordinator coordinator) throws Exception {
        var seen = new CompletableFuture<Integer>();
        coordinator.znodes().create("/state/turns", ZnodeValue.of(""));
        coordinator.watchTree("/state").onUpdate(update -> update.changes().stream()
                .filter(change -> change.version() == 8)
                .forEach(change -> seen.complete(update.value().get(change.path()).text().length())));
        for (var turn : Stream.generate(coordinator.lock("/turns")::acquireAsync).limit(8).collect(Collectors.toList())) {
            try (Lease lease = turn.get()) {
                coordinator.znodes().update("/state/turns", old -> ZnodeValue.of(old.orElseThrow().text() + "x"));
            }
        }
        System.out.println("turns: " + coordinator.znodes().read("/state/turns").orElseThrow().text());
        System.out.println("view: " + seen.get());
    }

    private static void useRecipes(ClientSettings settings, Zk zk) throws Exception {
        try (Coordinator coordinator = Coordinator.builder(settings).connect()) {
            coordinator.registry("/services").register("orders", ServiceInstance.of("one", "127.0.0.1", 80));
            System.out.println("instance: " + coordinator.registry("/services").watch("orders").get().get(0).id());
            try (Lease lease = coordinator.lock("/lock").acquire()) {
                lease.guard().delete("/a");
            }
            takeTurns(coordinator);
            try (Lease lease = coordinator.election("/election").campaign("me")) {
                System.out.println("leader: " + coordinator.election("/election").observe().get().orElseThrow());
                var lost = new CountDownLatch(1);
                lease.onLost(lost::countDown);
                zk.expire(coordinator.sessionId());
                lost.await();
            }
        }
    }
}

package program;

import io.quorate.client.Client;
import io.quorate.client.CreateMode;
import io.quorate.client.WatchEvent;
import io.quorate.model.Acl;
import io.quorate.model.Identity;
import io.quorate.protocol.client.Request;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;

/// Writes znodes of every kind: `Fill SERVERS early|late`. The second part changes what the first has created, and
/// leaves a session open, whose id and password it prints.
public final class Fill {
    /// No znode of this age will be removed while its fixture is of use.
    private static final long THIRTY_YEARS_MILLIS = Duration.ofDays(30 * 365).toMillis();

    private final Client client;

    private Fill(Client client) {
        this.client = client;
    }

    public static void main(String[] arguments) throws InterruptedException {
        Client client = Connection.open(arguments[0], Duration.ofHours(1), Fill::ignore);
        Fill fill = new Fill(client);
        if (arguments[1].equals("early")) {
            fill.early();
            client.close();
        } else {
            fill.late();
            System.out.println("0x" + Long.toHexString(client.sessionId().value()) + " "
                    + HexFormat.of().formatHex(client.sessionId().password()));
            // Without a goodbye, as when a machine stops.
            Runtime.getRuntime().halt(0);
        }
    }

    private static void ignore(WatchEvent event) {}

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private void create(String path, String data, CreateMode mode) throws InterruptedException {
        create(path, data, Acl.OPEN, mode, 0);
    }

    private void create(String path, String data, List<Acl> acl, CreateMode mode, long ttlMillis)
            throws InterruptedException {
        Client.await(client.create(path, bytes(data), acl, mode, ttlMillis));
    }

    private void early() throws InterruptedException {
        create("/app", "", CreateMode.PERSISTENT);
        create("/app/config", "colour=green\nsize=12\n", CreateMode.PERSISTENT);
        create("/app/名字", "数据 ü €", CreateMode.PERSISTENT);
        Client.await(client.create(
                "/app/bytes", new byte[] {0, -1, 127, -128, 10}, Acl.OPEN, CreateMode.PERSISTENT, 0));
        create("/app/large", "0123456789abcdef".repeat(200), CreateMode.PERSISTENT);

        create("/queue", "", CreateMode.PERSISTENT);
        for (int i = 0; i < 5; i++) {
            create("/queue/task-", "task " + i, CreateMode.PERSISTENT_SEQUENTIAL);
        }

        create("/containers", "", CreateMode.PERSISTENT);
        create("/containers/used", "", CreateMode.CONTAINER);
        create("/containers/used/child", "", CreateMode.PERSISTENT);
        create("/leases", "", CreateMode.PERSISTENT);
        create("/leases/long", "kept", Acl.OPEN, CreateMode.PERSISTENT_WITH_TTL, THIRTY_YEARS_MILLIS);
        create("/leases/n-", "", Acl.OPEN, CreateMode.PERSISTENT_SEQUENTIAL_WITH_TTL, THIRTY_YEARS_MILLIS);

        Identity anyone = Identity.ANYONE;
        create("/acl", "", CreateMode.PERSISTENT);
        create(
                "/acl/digest",
                "for user",
                List.of(new Acl(Acl.ALL, new Identity("auth", "")), new Acl(Acl.CREATE, anyone)),
                CreateMode.PERSISTENT,
                0);
        create(
                "/acl/ip",
                "for this machine",
                List.of(new Acl(Acl.READ | Acl.WRITE, new Identity("ip", "127.0.0.0/8"))),
                CreateMode.PERSISTENT,
                0);
        create("/acl/read", "for all", Acl.READ_ONLY, CreateMode.PERSISTENT, 0);

        create("/limited", "", CreateMode.PERSISTENT);
        create("/zookeeper/quota/limited", "", CreateMode.PERSISTENT);
        create("/zookeeper/quota/limited/zookeeper_limits", "count=10,bytes=1000", CreateMode.PERSISTENT);
        create("/zookeeper/quota/limited/zookeeper_stats", "count=1,bytes=0", CreateMode.PERSISTENT);
        create("/limited/one", "1234567", CreateMode.PERSISTENT);

        create("/members", "", CreateMode.PERSISTENT);
        create("/members/gone", "goes with its session", CreateMode.EPHEMERAL);
    }

    private void late() throws InterruptedException {
        Client.await(client.setData("/app/config", bytes("colour=blue\n"), 0));
        Client.await(client.setAcl("/app/config", List.of(new Acl(Acl.ALL, Identity.ANYONE)), 0));
        Client.await(client.delete("/queue/task-0000000001", Client.ANY_VERSION));
        create("/queue/task-", "task 5", CreateMode.PERSISTENT_SEQUENTIAL);
        create("/limited/two", "89", CreateMode.PERSISTENT);
        Client.await(client.multi(List.of(
                new Request.Check("/app", 0),
                new Request.Create(
                        CreateMode.PERSISTENT.op(),
                        "/app/together",
                        bytes("1"),
                        Acl.OPEN,
                        CreateMode.PERSISTENT.flags(),
                        0),
                new Request.SetData("/app/together", bytes("2"), 0),
                new Request.Delete("/queue/task-0000000002", 0))));
        create("/members/here", "stays with its session", CreateMode.EPHEMERAL);
        create("/members/n-", "", CreateMode.EPHEMERAL_SEQUENTIAL);
    }
}

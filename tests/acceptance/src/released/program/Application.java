package program;

import io.quorate.client.Chroot;
import io.quorate.client.Client;
import io.quorate.client.ClientSettings;
import io.quorate.client.ConnectString;
import io.quorate.client.ConnectionState;
import io.quorate.client.CreateMode;
import io.quorate.client.Failure;
import io.quorate.client.PersistentWatch;
import io.quorate.client.RequestException;
import io.quorate.client.ServerAddress;
import io.quorate.client.Tls;
import io.quorate.client.WatchEvent;
import io.quorate.client.WatchKind;
import io.quorate.client.ZnodePath;
import io.quorate.model.Acl;
import io.quorate.model.Identity;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.runtime.Server;
import io.quorate.runtime.configuration.ConfigReader;
import io.quorate.runtime.configuration.ServerConfig;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.net.ssl.SSLContext;

/// Runs a server of its own and does with it what a client can: `Application ZOO_CFG REPORT`. The report says the same
/// each time.
public final class Application implements AutoCloseable {
    private final PrintStream report;
    private final Queue<String> events = new ConcurrentLinkedQueue<>();
    private final Client client;
    private final ClientSettings settings;

    private Application(int port, PrintStream report) throws InterruptedException {
        this.report = report;
        this.settings = ClientSettings.of(ConnectString.parse("127.0.0.1:" + port + "/rooms"))
                .withSessionTimeout(Duration.ofSeconds(20))
                .withRequestTimeout(Duration.ofMinutes(1))
                .withReadOnlyAllowed(true)
                .withMaxFrame(2_000_000)
                .withTls(null)
                .withSasl(null);
        this.client = Client.open(settings, this::hear);
        say("state", client.awaitConnected(Duration.ofMinutes(1).toMillis()));
        tellEvents();
    }

    public static void main(String[] arguments) throws Exception {
        ServerConfig config = ConfigReader.read(List.of(arguments[0]), new Properties());
        try (PrintStream report = new PrintStream(Files.newOutputStream(Path.of(arguments[1])), true, "UTF-8");
                Server server = Server.start(config, code -> Runtime.getRuntime().halt(code))) {
            try (Application application = new Application(server.clientPort(), report)) {
                application.writeAndRead();
                application.knowWhoIsThere();
                application.watch();
                application.refuse();
                application.lookAround();
            }
        }
        // Nothing that was started keeps the process alive.
    }

    private void say(String what, Object value) {
        report.println(what + ": " + value);
    }

    private void hear(WatchEvent event) {
        events.add(event.type() + " " + event.state() + " " + event.path() + " " + event.type().label() + " "
                + event.state().label() + (event.zxid() == WatchEvent.NO_ZXID ? "" : ", with zxid"));
    }

    /// Events come on a thread of their own, so they are told where it is known which have come.
    private void tellEvents() throws InterruptedException {
        client.awaitEvents();
        for (String event = events.poll(); event != null; event = events.poll()) {
            say("event", event);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(Response.Data data) {
        return new String(data.data(), StandardCharsets.UTF_8) + ", version " + data.stat().version();
    }

    private void writeAndRead() throws Exception {
        Client root = client.unrooted();
        Client.await(root.create("/rooms", new byte[0], Acl.OPEN, CreateMode.PERSISTENT, 0));
        for (CreateMode mode : CreateMode.values()) {
            String path = "/" + mode.name().toLowerCase(Locale.ROOT);
            long ttlMillis = mode.name().endsWith("TTL") ? 3_600_000 : 0;
            Response.Created created = Client.await(client.create(path, bytes("new"), Acl.OPEN, mode, ttlMillis));
            say("created", created.path() + (mode.isSequential() ? ", numbered" : "") + ", children "
                    + created.stat().numChildren());
        }
        say("set", Client.await(client.setData("/persistent", bytes("changed"), 0)).version());
        say("read", text(Client.await(client.getData("/persistent", false))));
        say("exists", Client.await(client.exists("/persistent", false)).isPresent());
        say("missing", Client.await(client.exists("/nowhere", false)).isPresent());
        say("children", Client.await(client.getChildren("/", false)).names().stream().sorted().toList());
        say("all children", Client.await(client.getAllChildren("/")).names().size());
        say("children behind", Client.await(client.getChildrenBehind("/", "ephemeral")).names().size());
        say("number of all", Client.await(client.getAllChildrenNumber("/")));
        say("ephemerals", Client.await(client.getEphemerals("/")).size());
        List<Response.Result> results = Client.await(client.multi(List.of(
                new Request.Check("/persistent", 1),
                new Request.SetData("/persistent", bytes("together"), 1),
                new Request.Create(
                        CreateMode.PERSISTENT.op(), "/second", bytes("2"), Acl.OPEN, CreateMode.PERSISTENT.flags(), 0),
                new Request.Delete("/second", Client.ANY_VERSION))));
        say("multi", results.stream().map(result -> result.error().code()).toList());
        Client.await(client.sync("/"));
    }

    private void knowWhoIsThere() throws Exception {
        Client.await(client.addAuth("watchword", bytes("alice says open")));
        say("known as", Client.await(client.whoAmI()).stream().map(Identity::scheme).sorted().toList());
        List<Acl> friends = List.of(
                new Acl(Acl.ALL, new Identity("watchword", "al*")), new Acl(Acl.permission('r'), Identity.ANYONE));
        say("ACL set", Client.await(client.setAcl("/persistent", friends, 0)).aversion());
        for (Acl entry : Client.await(client.getAcl("/persistent")).acl()) {
            say("ACL", entry.identity().scheme() + ":" + entry.identity().id() + ":" + entry.letters());
        }
        say("set by a friend", Client.await(client.setData("/persistent", bytes("mine"), 2)).version());
        try (Client stranger = Client.open(settings, event -> {})) {
            expect("a stranger", () -> Client.await(stranger.setData("/persistent", bytes("no"), Client.ANY_VERSION)));
            expect("a liar", () -> Client.await(stranger.addAuth("watchword", bytes("bob says please"))));
        }
    }

    private void watch() throws Exception {
        Client.await(client.getData("/persistent", true));
        Client.await(client.setData("/persistent", bytes("again"), Client.ANY_VERSION));
        Client.await(client.exists("/later", true));
        Client.await(client.create("/later", bytes(""), Acl.OPEN, CreateMode.PERSISTENT, 0));
        for (PersistentWatch kind : PersistentWatch.values()) {
            say("watch", kind + " " + kind.mode());
            Client.await(client.addWatch("/later", kind));
            Client.await(client.create("/later/child", bytes(""), Acl.OPEN, CreateMode.PERSISTENT, 0));
            Client.await(client.delete("/later/child", 0));
            tellEvents();
            Client.await(client.removeWatches("/later", WatchKind.valueOf(kind.name()), false));
        }
        Client.await(client.getChildren("/later", true));
        Client.await(client.removeWatches("/later", WatchKind.ANY, false));
        tellEvents();
    }

    private void refuse() throws InterruptedException {
        expect("missing", () -> Client.await(client.getData("/nowhere", false)));
        expect("version", () -> Client.await(client.setData("/later", bytes(""), 7)));
        expect("again", () -> Client.await(client.create("/later", bytes(""), Acl.OPEN, CreateMode.PERSISTENT, 0)));
        expect("reconfiguration", () -> Client.await(client.reconfig("server.9=127.0.0.1:1:2", null, null, -1)));
        expect("path", () -> {
            ZnodePath.check("/a//b");
            return null;
        });
        ZnodePath.checkPrefix("/a/");
    }

    private void expect(String what, Callable<?> call) throws InterruptedException {
        try {
            say(what, "not refused: " + call.call());
        } catch (RequestException e) {
            Failure failure = e.failure();
            say(what, e.code() + " " + failure + " " + failure.label() + " " + e.path() + " " + e.is(failure));
        } catch (IllegalArgumentException e) {
            say(what, "refused before it was sent");
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            say(what, e);
        }
    }

    private void lookAround() throws NoSuchAlgorithmException {
        ConnectString servers = ConnectString.parse("one:1,two/deep/er");
        say("servers", servers.servers() + " " + servers.chroot().prefix());
        say("port", ServerAddress.parse("three").port() == ServerAddress.DEFAULT_PORT);
        say("chroot", Chroot.of("/a").outward("/b") + " " + Chroot.of("/a").inward("/a/b"));
        say("own chroot", client.chroot().prefix());
        say("own server", client.server().host());
        say("session", client.sessionTimeoutMillis() + " " + (client.sessionId().value() != 0));
        say("settings", settings.sessionTimeoutMillis() + " " + settings.requestTimeoutMillis() + " "
                + settings.readOnlyAllowed() + " " + settings.maxFrameBytes());
        say("final", client.state().isFinal() + " " + ConnectionState.EXPIRED.isFinal());
        say("failure", Failure.of(-101));
        say("unanswered", client.unanswered());
        say("TLS", new Tls(SSLContext.getDefault(), true).verifiesHost() + " " + (settings.tls() == null));
    }

    @Override
    public void close() {
        client.close();
        say("state", client.state());
    }
}

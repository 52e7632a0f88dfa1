package io.quorate.acceptance.released;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.client.Client;
import io.quorate.client.ClientSettings;
import io.quorate.client.ConnectString;
import io.quorate.client.CreateMode;
import io.quorate.model.Acl;
import io.quorate.model.Identity;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/// A session with znodes of several kinds and a watch, so that replies have their optional fields. `record-release`
/// compiles it against the release under test, so it uses only the API of 0.1.0.
final class SampleSession implements AutoCloseable {
    /// The top znode, which names metrics.
    static final String NAMESPACE = "sample";

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /// A server notes a digest after so many txns.
    private static final int DIGEST_TXNS = 128;

    private final String root = "/" + NAMESPACE + "/" + UUID.randomUUID();
    private final Client client;
    private final long id;

    SampleSession(int port) {
        ClientSettings settings = ClientSettings.of(ConnectString.parse("127.0.0.1:" + port));
        client = Client.open(settings.withSessionTimeout(TIMEOUT).withRequestTimeout(TIMEOUT), _ -> {});
        create(root + "/text", "one");
        client.setData(root + "/text", "two\nlines".getBytes(UTF_8), -1).join();
        create(root + "/binary", new byte[] {0, -1}, Acl.OPEN, CreateMode.PERSISTENT);
        client.setData(root + "/binary", new byte[] {0, -2}, -1).join();
        create(root + "/parent/child", "");
        client.create(root + "/null", null, Acl.OPEN, CreateMode.PERSISTENT, 0).join();
        create(root + "/ephemeral", new byte[0], Acl.OPEN, CreateMode.EPHEMERAL);
        List<Acl> foreign = List.of(new Acl(Acl.ALL, new Identity("ip", "192.0.2.1")));
        create(root + "/private", new byte[0], foreign, CreateMode.PERSISTENT);
        create(root + "/limited", "");
        create("/zookeeper/quota" + root + "/limited/zookeeper_limits", "count=10,bytes=1000");
        create("/zookeeper/quota" + root + "/limited/zookeeper_stats", "count=1,bytes=0");
        create(root + "/limited/child", "");
        client.getData(root + "/limited", true).join();
        id = client.sessionId().value();
    }

    /// Writes until the server has noted a digest.
    void causeDigest() {
        for (int i = 0; i < DIGEST_TXNS; i++) {
            client.setData(root + "/parent/child", new byte[0], -1).join();
        }
    }

    /// Replaces `$ROOT` by the znode with the samples, and `$SESSION` by the id of this session.
    String fillIn(String question) {
        return question.replace("$ROOT", root).replace("$SESSION", "0x" + Long.toHexString(id));
    }

    /// Also creates missing parents.
    private void create(String path, String text) {
        String parent = path.substring(0, path.lastIndexOf('/'));
        if (!parent.isEmpty() && client.exists(parent, false).join().isEmpty()) {
            create(parent, "");
        }
        create(path, text.getBytes(UTF_8), Acl.OPEN, CreateMode.PERSISTENT);
    }

    private void create(String path, byte[] data, List<Acl> acl, CreateMode mode) {
        client.create(path, data, acl, mode, 0).join();
    }

    @Override
    public void close() {
        client.close();
    }
}

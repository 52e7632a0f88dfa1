package io.quorate.acceptance.differential;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.protocol.RawClient;
import io.quorate.harness.Eventually;
import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.Stat;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ClientCodec.ReplyFrame;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/// One of the two servers, with a super user's session that reads the whole tree and resets it.
final class ServerUnderTest implements AutoCloseable {
    /// The digest of `super:secret`.
    static final String SUPER_DIGEST = "super:lK75jTNcA+U9vtVEw5vB51mj/w4=";
    static final byte[] SUPER_CREDENTIALS = "super:secret".getBytes(UTF_8);

    private static final String ONLY_THIS_SESSION = "zk_global_sessions\t1\n";
    private static final byte[] NOTHING = {};
    private static final List<String> RESERVED = List.of("/", "/zookeeper", "/zookeeper/config", "/zookeeper/quota");

    private final Member member;
    private final RawClient session;
    private final List<List<Acl>> originalAcls = new ArrayList<>();
    private final List<byte[]> originalData = new ArrayList<>();
    private long lastZxid;

    ServerUnderTest(Member member) throws IOException {
        this.member = member;
        session = new RawClient(member);
        ask(new Request.Auth(0, "digest", SUPER_CREDENTIALS));
        for (String path : RESERVED) {
            originalAcls.add(acl(path));
            originalData.add(data(path));
        }
        reset();
    }

    int port() {
        return member.clientPort();
    }

    /// From the last reply. No other client writes between scripts.
    long lastZxid() {
        return lastZxid;
    }

    private long askLastZxid() throws IOException {
        ask(new Request.Bare(OpCode.PING));
        return lastZxid;
    }

    void awaitZxidAfter(long before) {
        Eventually.holds("a session has expired at " + member, () -> askLastZxid() > before);
    }

    /// Every znode in all its fields, in the order of their paths.
    List<TranscriptLine> tree(Normalizer normalizer) throws IOException {
        List<TranscriptLine> lines = new ArrayList<>();
        for (String path : paths()) {
            String data = describe(new Request.Watchable(OpCode.GET_DATA, path, false), normalizer);
            String acl = describe(new Request.PathOnly(OpCode.GET_ACL, path), normalizer);
            lines.add(TranscriptLine.of(path + " " + data + " " + acl));
        }
        return lines;
    }

    private String describe(Request request, Normalizer normalizer) throws IOException {
        ReplyFrame reply = ask(request);
        return normalizer.reply(Frame.of(request), reply.zxid().value(), reply.errorCode(), reply.body());
    }

    private List<String> paths() throws IOException {
        List<String> all = new ArrayList<>(List.of("/"));
        for (int i = 0; i < all.size(); i++) {
            String path = all.get(i);
            var names = (Response.Names) read(new Request.Watchable(OpCode.GET_CHILDREN, path, false));
            names.names().stream()
                    .sorted()
                    .map(name -> path.equals("/") ? "/" + name : path + "/" + name)
                    .forEach(all::add);
        }
        return all;
    }

    /// Restores the initial tree. Fails if a session is left, as it would expire during a later script.
    void reset() throws IOException {
        if (!member.ask("mntr").contains(ONLY_THIS_SESSION)) {
            throw new AssertionError("a script has left sessions at " + member + "\n" + member.ask("dump"));
        }
        List<Request> changes = new ArrayList<>();
        List<String> all = paths();
        for (String path : all.reversed()) {
            if (!RESERVED.contains(path)) {
                changes.add(new Request.Delete(path, -1));
            }
        }
        for (int i = 0; i < RESERVED.size(); i++) {
            String path = RESERVED.get(i);
            if (!acl(path).equals(originalAcls.get(i))) {
                changes.add(new Request.SetAcl(path, originalAcls.get(i), -1));
            }
            if (!Arrays.equals(data(path), originalData.get(i))) {
                changes.add(new Request.SetData(path, originalData.get(i), -1));
            }
        }
        for (Request change : changes) {
            assertThat(ask(change).errorCode()).as("%s at %s", change, member).isZero();
        }
    }

    /// The versions of the reserved znodes, which a reset cannot restore.
    String reservedVersions() throws IOException {
        StringBuilder reservedVersions = new StringBuilder();
        for (String path : RESERVED) {
            Stat stat = ((Response.StatOnly) read(new Request.Watchable(OpCode.EXISTS, path, false))).stat();
            reservedVersions.append("%s %d %d %d, ".formatted(path, stat.version(), stat.cversion(), stat.aversion()));
        }
        return reservedVersions.toString();
    }

    private List<Acl> acl(String path) throws IOException {
        return ((Response.AclAndStat) read(new Request.PathOnly(OpCode.GET_ACL, path))).acl();
    }

    private byte[] data(String path) throws IOException {
        byte[] data = ((Response.Data) read(new Request.Watchable(OpCode.GET_DATA, path, false))).data();
        return data == null ? NOTHING : data;
    }

    private Response read(Request request) throws IOException {
        return ClientCodec.readResponse(request.op(), ask(request).body());
    }

    private ReplyFrame ask(Request request) throws IOException {
        ReplyFrame reply = Objects.requireNonNull(session.ask(request), () -> "no reply from " + this);
        lastZxid = Math.max(lastZxid, reply.zxid().value());
        return reply;
    }

    @Override
    public String toString() {
        return member + (member.alive() ? "" : ", which has ended,") + "\n" + member.lastLines();
    }

    @Override
    public void close() throws IOException {
        session.close();
        member.kill();
    }
}

package io.quorate.acceptance.differential;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.acceptance.harness.FrameConnection;
import io.quorate.acceptance.harness.Member;
import io.quorate.harness.Eventually;
import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Stat;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ClientCodec.ReplyFrame;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// One of the two servers, with a super user's session that reads the whole tree and resets it.
final class ServerUnderTest implements AutoCloseable {
    /// The digest of `super:secret`.
    static final String SUPER_DIGEST = "super:lK75jTNcA+U9vtVEw5vB51mj/w4=";
    static final byte[] SUPER_CREDENTIALS = "super:secret".getBytes(UTF_8);

    private static final String ONLY_THIS_SESSION = "zk_global_sessions\t1\n";
    private static final byte[] NOTHING = {};
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final List<String> RESERVED = List.of("/", "/zookeeper", "/zookeeper/config", "/zookeeper/quota");

    private final Member member;
    private final FrameConnection line;
    private final List<List<Acl>> originalAcls = new ArrayList<>();
    private final List<byte[]> originalData = new ArrayList<>();
    private long lastZxid;
    private int xid;

    ServerUnderTest(Member member) throws IOException {
        this.member = member;
        line = new FrameConnection(member.clientPort(), SessionClient.REPLY_TIMEOUT_MILLIS);
        line.send(new ConnectRequest(0, Zxid.ZERO, TIMEOUT_MILLIS, SessionId.NONE, new byte[16], true, false));
        byte[] _ = received();
        List<ReplyFrame> _ = ask(List.of(new Request.Auth(0, "digest", SUPER_CREDENTIALS)));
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

    long askLastZxid() throws IOException {
        List<ReplyFrame> _ = ask(List.of(new Request.Bare(OpCode.PING)));
        return lastZxid;
    }

    void awaitZxidAfter(long before) {
        Eventually.holds("a session has expired at " + member, () -> askLastZxid() > before);
    }

    /// Every znode in all its fields, in the order of their paths.
    List<TranscriptLine> tree(Normalizer normalizer) throws IOException {
        List<TranscriptLine> lines = new ArrayList<>();
        for (String path : paths()) {
            List<Request> questions = List.of(
                    new Request.Watchable(OpCode.GET_DATA, path, false), new Request.PathOnly(OpCode.GET_ACL, path));
            StringBuilder text = new StringBuilder(path);
            List<ReplyFrame> answers = ask(questions);
            for (int i = 0; i < answers.size(); i++) {
                ReplyFrame answer = answers.get(i);
                Frame asked = Frame.of(questions.get(i));
                text.append(' ')
                        .append(normalizer.reply(asked, answer.zxid().value(), answer.errorCode(), answer.body()));
            }
            lines.add(TranscriptLine.of(text.toString()));
        }
        return lines;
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
        for (ReplyFrame answer : ask(changes)) {
            if (answer.errorCode() != ErrorCode.OK.code()) {
                throw new AssertionError("cannot tidy " + member + ": " + answer.errorCode() + " of " + changes);
            }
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
        return ClientCodec.readResponse(
                request.op(), ask(List.of(request)).getFirst().body());
    }

    private List<ReplyFrame> ask(List<Request> requests) throws IOException {
        List<byte[]> frames = new ArrayList<>();
        for (Request request : requests) {
            Frame frame = Frame.of(request);
            frames.add(frame.bytes(frame.xid(++xid), 0));
        }
        line.send(frames);
        List<ReplyFrame> answers = new ArrayList<>();
        for (Request _ : requests) {
            ReplyFrame answer = ClientCodec.readReply(received());
            lastZxid = Math.max(lastZxid, answer.zxid().value());
            answers.add(answer);
        }
        return answers;
    }

    private byte[] received() throws IOException {
        byte[] frame = line.receive();
        if (frame == null) {
            throw new AssertionError(member + " has closed the connection of the superuser\n" + member.lastLines());
        }
        return frame;
    }

    @Override
    public String toString() {
        return member + (member.alive() ? "" : ", which has ended,") + "\n" + member.lastLines();
    }

    @Override
    public void close() throws IOException {
        line.close();
        member.kill();
    }
}

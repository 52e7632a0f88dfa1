package io.quorate.acceptance.operator;

import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.RawSession;
import io.quorate.simulation.operator.Site;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.GetChildrenRequest;
import org.apache.zookeeper.proto.GetChildrenResponse;
import org.apache.zookeeper.proto.ReconfigRequest;
import org.jspecify.annotations.Nullable;

/// The clients of one server. Reads share a session, so that polling makes no txns.
final class MachineClients {
    private static final int SESSION_MILLIS = 40_000;
    private static final int REPLY_MILLIS = 10_000;

    private final Member member;
    private @Nullable RawSession reader;

    MachineClients(Member member) {
        this.member = member;
    }

    /// See {@link Site#write}.
    @Nullable
    Set<Integer> write(int write, int valueBytes) {
        try (RawSession session = connect()) {
            int error = session.ask(ZooDefs.OpCode.create, create(Site.pathOf(write), valueBytes))
                    .error();
            Set<Integer> seen = error == 0 ? writesSeenBy(session) : null;
            int _ = session.send(ZooDefs.OpCode.closeSession, _ -> {});
            return seen;
        } catch (IOException _) {
            return null;
        }
    }

    /// Sends a write without waiting for its reply, but only to a server that has a reader.
    void startWrite(String path) {
        try {
            if (reader != null) {
                int _ = reader.send(ZooDefs.OpCode.create, create(path, 0));
            }
        } catch (IOException _) {
            disconnect();
        }
    }

    /// See {@link Site#read}.
    @Nullable
    Set<Integer> read() {
        boolean wasConnected = reader != null;
        try {
            if (reader == null) {
                reader = connect();
            }
            return writesSeenBy(reader);
        } catch (IOException _) {
            disconnect();
            return wasConnected ? read() : null;
        }
    }

    boolean reconfigure(List<String> servers) {
        var request = new ReconfigRequest(null, null, String.join(",", servers), -1);
        try (RawSession session = connect()) {
            return session.ask(ZooDefs.OpCode.reconfig, out -> request.serialize(out, ""))
                            .error()
                    == 0;
        } catch (IOException _) {
            return false;
        }
    }

    void disconnect() {
        try (var _ = reader) {
            reader = null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private RawSession connect() throws IOException {
        return new RawSession(member, SESSION_MILLIS, REPLY_MILLIS);
    }

    private static RawSession.Body create(String path, int valueBytes) {
        return out -> new CreateRequest(path, new byte[valueBytes], ZooDefs.Ids.OPEN_ACL_UNSAFE, 0).serialize(out, "");
    }

    private static Set<Integer> writesSeenBy(RawSession session) throws IOException {
        RawSession.Reply reply =
                session.ask(ZooDefs.OpCode.getChildren, out -> new GetChildrenRequest("/", false).serialize(out, ""));
        if (reply.error() != 0) {
            throw new IOException("getChildren failed with error " + reply.error());
        }
        var response = new GetChildrenResponse();
        response.deserialize(reply.body(), "");
        return Site.writesIn(response.getChildren().toString());
    }
}

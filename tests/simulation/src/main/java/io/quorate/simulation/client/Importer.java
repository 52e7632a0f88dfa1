package io.quorate.simulation.client;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Writes large values as fast as the ensemble takes them.
public final class Importer implements RecordedConnection.Listener {

    private static final int NUMBER = 250;
    private static final int IN_FLIGHT = 60;
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final String PATH = "/import";

    private final ClientEnvironment world;

    private long connection = (long) NUMBER << Integer.SIZE;
    private byte[] value = {};
    private long untilNanos;
    private int xid;

    public Importer(ClientEnvironment world) {
        this.world = world;
    }

    public void start(ServerId server, int valueBytes, long millis) {
        value = new byte[valueBytes];
        untilNanos = world.scheduler().nowNanos() + TimeUnit.MILLISECONDS.toNanos(millis);
        var request = new ConnectRequest(0, Zxid.ZERO, TIMEOUT_MILLIS, SessionId.NONE, new byte[16], true, false);
        var _ = new RecordedConnection(world, this, NUMBER, server, request, ++connection);
    }

    @Override
    public void onHandshake(RecordedConnection line, ServerMessage.Handshake handshake) {
        line.send(++xid, new Request.Create(OpCode.CREATE, PATH, new byte[0], Acl.OPEN, 0, 0));
    }

    @Override
    public void onReply(RecordedConnection line, @Nullable Request request, ServerMessage.Reply reply) {
        while (line.outstanding() < IN_FLIGHT && world.scheduler().nowNanos() < untilNanos) {
            line.send(++xid, new Request.SetData(PATH, value, -1));
        }
        if (line.outstanding() == 0) {
            line.close();
        }
    }
}

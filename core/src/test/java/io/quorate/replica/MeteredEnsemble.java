package io.quorate.replica;

import io.quorate.model.Invariant;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.replica.MeteredServer.Connection;
import io.quorate.replica.MeteredServer.Link;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/// Runs workloads on {@link MeteredServer}s in one thread: 30 sessions, spread over the servers, with 10 requests in
/// flight each. Time is virtual, so each run has the same events.
final class MeteredEnsemble {
    /// What one server has spent for each operation.
    record Cost(double bytes, double nanos) {}

    private static final int SESSIONS = 30;
    private static final int IN_FLIGHT = 10;
    private static final int XID_OFFSET = Integer.BYTES;
    private static final int ERROR_OFFSET = XID_OFFSET + Integer.BYTES + Long.BYTES;

    /// A step of a workload with its encoded requests, one frame for each slot.
    private record EncodedStep(Workload.Step step, List<ByteBuffer> frames) {}

    /// The leader comes first.
    private final List<MeteredServer> servers = new ArrayList<>();

    private final List<Connection> connections = new ArrayList<>();
    private long nowNanos;
    private int xid;

    MeteredEnsemble(int size) {
        takeOver(new LockstepEnsemble(size), size);
        Workload.SETUP.forEach(step -> run(encode(step)));
    }

    /// Lets `ensemble` elect a leader and open the sessions, and then continues its links and connections as bytes.
    private void takeOver(LockstepEnsemble ensemble, int size) {
        ensemble.snapCount = Integer.MAX_VALUE;
        ensemble.guards = new GuardSettings(true, 1L << 30);
        ensemble.service = new ServiceSettings(true, false, NewSessions.GLOBAL, false);
        record Received(long server, Event event) {}
        List<Received> received = new ArrayList<>();
        ensemble.onEvent = (server, event) -> received.add(new Received(server.id.value(), event));
        ensemble.begin();
        for (int session = 0; session < SESSIONS; session++) {
            ensemble.open(1 + session % size);
        }
        Invariant.check(ensemble.leads(size), "the last server does not lead");
        for (int id = size; id > 0; id--) {
            servers.add(new MeteredServer(ensemble.server(id).running()));
        }
        JuteWriter toLeader = new JuteWriter();
        JuteWriter toLearner = new JuteWriter();
        for (Received each : received) {
            MeteredServer server = servers.get(size - (int) each.server());
            // The two ends of a link are reported one after the other, the leader's first.
            if (each.event() instanceof Event.LearnerConnected(LinkId link)) {
                toLeader = new JuteWriter();
                toLearner = new JuteWriter();
                server.addLink(new Link(link, false, toLeader, toLearner));
            } else if (each.event() instanceof Event.LeaderConnected(LinkId link)) {
                server.addLink(new Link(link, true, toLearner, toLeader));
            } else if (each.event() instanceof Event.ClientHandshake handshake) {
                connections.add(server.addConnection(handshake.connection()));
            }
        }
        nowNanos = ensemble.nowNanos();
    }

    /// Runs rounds of 300 operations while `another` is true, and checks each reply.
    ///
    /// @return the cost at each server, the leader first
    List<Cost> measure(Workload workload, BooleanSupplier another) {
        List<EncodedStep> steps =
                workload.steps.stream().map(MeteredEnsemble::encode).toList();
        double[] bytes = new double[servers.size()];
        double[] nanos = new double[servers.size()];
        long operations = 0;
        while (another.getAsBoolean()) {
            for (EncodedStep step : steps) {
                int weight = step.step().isCounted() ? 1 : 0;
                addMeters(-weight, bytes, nanos);
                run(step);
                addMeters(weight, bytes, nanos);
            }
            operations += SESSIONS * IN_FLIGHT;
        }
        List<Cost> costs = new ArrayList<>();
        for (int i = 0; i < servers.size(); i++) {
            costs.add(new Cost(bytes[i] / operations, nanos[i] / operations));
        }
        return costs;
    }

    private void addMeters(int weight, double[] bytes, double[] nanos) {
        for (int i = 0; i < servers.size(); i++) {
            bytes[i] += (double) (weight * servers.get(i).allocatedBytes);
            nanos[i] += (double) (weight * servers.get(i).busyNanos);
        }
    }

    private static EncodedStep encode(Workload.Step step) {
        List<ByteBuffer> frames = new ArrayList<>();
        for (int slot = 0; slot < SESSIONS * IN_FLIGHT; slot++) {
            JuteWriter frame = new JuteWriter();
            int begin = frame.beginBuffer();
            ClientCodec.writeRequest(0, step.request().apply(slot), frame);
            frame.endBuffer(begin);
            frames.add(ByteBuffer.wrap(frame.finish()));
        }
        return new EncodedStep(step, frames);
    }

    /// Sends the requests, and runs until all servers are idle. That takes one millisecond of virtual time.
    private void run(EncodedStep step) {
        for (int slot = 0; slot < step.frames().size(); slot++) {
            byte[] frame = step.frames().get(slot).putInt(XID_OFFSET, ++xid).array();
            connections.get(slot / IN_FLIGHT).requests().writeBytes(frame);
        }
        nowNanos += 1_000_000;
        for (boolean isBusy = true; isBusy; ) {
            isBusy = false;
            for (MeteredServer server : servers) {
                isBusy |= server.runBatch(nowNanos);
            }
        }
        for (Connection connection : connections) {
            checkReplies(connection.replies(), IN_FLIGHT * (1 + step.step().watchEvents()));
        }
        Invariant.check(
                TestEnsemble.agree(servers, server -> server.replica.tree().zxid()),
                "a follower has not applied all txns");
    }

    private static void checkReplies(JuteWriter replies, int expected) {
        int frames = 0;
        for (int offset = 0; offset < replies.size(); frames++) {
            int error = JuteReader.intAt(replies.buffer(), offset + ERROR_OFFSET);
            if (error != 0) {
                throw new IllegalStateException("a request failed with error " + error);
            }
            offset += Integer.BYTES + JuteReader.intAt(replies.buffer(), offset);
        }
        if (frames != expected) {
            throw new IllegalStateException("a client received " + frames + " frames; expected " + expected);
        }
        replies.reset();
    }
}

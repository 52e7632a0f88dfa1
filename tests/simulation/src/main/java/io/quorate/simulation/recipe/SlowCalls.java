package io.quorate.simulation.recipe;

import io.quorate.protocol.client.Request;
import io.quorate.simulation.report.Guarantee;
import java.util.concurrent.TimeUnit;

/// Calls on a healthy ensemble that take long, as disks are slow or the client is far away. They must only be slower.
final class SlowCalls {
    /// As 3 s in a session of 10 s.
    private static final double FLUSH_TIMEOUTS = 0.3;

    private static final long ONE_WAY_NANOS = TimeUnit.MILLISECONDS.toNanos(35);

    /// Less than the round trip, so that each version is outdated before the distant client can name it.
    private static final long RIVAL_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /// A `set` needs three round trips at most; this is time for more than ten.
    private static final int RIVAL_WRITES = 40;

    private final Stage stage;
    private final Faults faults;
    private final Applications applications;
    private boolean isCalling;

    SlowCalls(Stage stage, Faults faults, Applications applications) {
        this.stage = stage;
        this.faults = faults;
        this.applications = applications;
    }

    /// If the server vouches for the session, the holder keeps its connection, for longer than one lease lasts.
    /// Otherwise only txns renew the lease: it outlasts one slow flush, and the holder may try another server.
    void writeToSlowDisks(Attempt lease) {
        RecipeClient client = lease.client;
        ZnodeUser user = new ZnodeUser(stage, applications.calls, client, lease);
        int connections = client.connections();
        for (int round = stage.confirmsSessions ? 4 : 1; round > 0; round--) {
            faults.record(Fault.SLOW_FLUSHES, "behind a write of " + lease);
            faults.slowAllDisks(Integer.MAX_VALUE);
            set(client, user);
            stage.runFor((long) (stage.timeoutNanos * FLUSH_TIMEOUTS));
            faults.servers.repairDisk(0);
            awaitResult(client);
            if (!lease.isValid()) {
                throw Guarantee.R_KEPT.violation("%s has ended behind a slow write", lease);
            }
            if (stage.confirmsSessions && client.connections() > connections) {
                throw Guarantee.R_KEPT.violation("%s has dropped a healthy connection behind a slow write", lease);
            }
        }
        stage.runFor(stage.timeoutNanos / 2);
        if (!lease.isValid()) {
            throw Guarantee.R_KEPT.violation("%s has ended after a slow write", lease);
        }
        stage.count(Situation.LEASE_OUTLASTS_SLOW_FLUSHES);
    }

    void setAgainstARival(RecipeClient client) {
        ZnodeUser user = new ZnodeUser(stage, applications.calls, client, null);
        // The rival creates no znode.
        set(client, user);
        awaitResult(client);
        client.setDistance(ONE_WAY_NANOS);
        RecipeClient rival = applications.operator;
        set(client, user);
        for (int i = 0; i < RIVAL_WRITES && isCalling; i++) {
            rival.process.schedule(
                    0, () -> rival.send(new Request.SetData(CallChecker.UNGUARDED, new byte[0], -1), _ -> {}));
            stage.runFor(RIVAL_INTERVAL_NANOS);
        }
        if (isCalling) {
            throw Guarantee.R_SERVED.violation("a set of %s starves while another client writes", client.process);
        }
        stage.count(Situation.DISTANT_SET_AMONG_OTHER_WRITES);
    }

    private void set(RecipeClient client, ZnodeUser user) {
        isCalling = true;
        client.process.schedule(0, () -> user.set(() -> isCalling = false));
    }

    private void awaitResult(RecipeClient client) {
        long deadlineNanos = stage.now() + stage.timeoutNanos;
        while (isCalling) {
            if (stage.now() > deadlineNanos) {
                throw Guarantee.R_SERVED.violation("a set of %s does not end on a healthy ensemble", client.process);
            }
            stage.runFor(stage.timeoutNanos / 200);
        }
    }
}

package io.quorate.simulation.recipe;

import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import io.quorate.tree.Znode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Faults that wait for a request. A fault at a random time would rarely hit these moments.
final class Ambushes {
    private final Stage stage;
    private final Faults faults;
    private final RandomGenerator random;
    private final List<Fault> atRequests;
    private final int oneIn;

    /// The clients that were paused during their last handshake, and have not renewed a lease since.
    private final Set<RecipeClient> pausedInHandshake = new HashSet<>();

    /// For the clients that are about to find out whether a write was applied.
    private final Map<RecipeClient, Integer> readsSinceLostReply = new HashMap<>();

    private long nextCutNanos;

    Ambushes(Stage stage, Faults faults) {
        this.stage = stage;
        this.faults = faults;
        random = faults.random;
        atRequests = faults.kinds(Fault.LOST_REQUEST, Fault.CRASH_BEFORE_A_REPLY);
        oneIn = Stage.pick(random, 6, 15, 40);
    }

    void onDialed(RecipeClient client) {
        if (faults.has(Fault.PAUSE_DURING_A_HANDSHAKE)
                && client.connections() > 0
                && !stage.isCalm()
                && random.nextInt(3) == 0) {
            faults.record(Fault.PAUSE_DURING_A_HANDSHAKE, client.process);
            client.process.pauseUntil(faults.until(0.1, 0.4));
            pausedInHandshake.add(client);
        }
    }

    /// @param lease a valid lease of the client, if it has one
    void onSending(RecipeClient client, Wire wire, Request request, @Nullable Attempt lease) {
        if (stage.isCalm()
                && request instanceof Request.Multi multi
                && multi.operations().equals(List.of(new Request.Check(Locks.MUTEX, -1)))) {
            // So that another contender can queue between a create and the zxids of its turns.
            wire.up.delayUntil(stage.now() + stage.timeoutNanos / 200);
        }
        if (stage.isCalm() || client.host == Applications.OPERATOR_HOST) {
            return;
        }
        if (lease != null
                && request instanceof Request.Write
                && (pausedInHandshake.remove(client) || random.nextInt(4) == 0)) {
            cutFollower(client, wire);
        }
        boolean matters = lease != null || request instanceof Request.Write;
        if (!atRequests.isEmpty() && random.nextInt(matters ? oneIn : 8 * oneIn) == 0) {
            inject(Stage.pick(random, atRequests), client, wire, lease);
        }
    }

    /// Delays the update of a registration, and returns whether a second process is to take the znode meanwhile.
    boolean delaysUpdate(RecipeClient client, Wire wire, Request request) {
        if (stage.isCalm()
                || !faults.has(Fault.SECOND_PROCESS_WITH_THE_SAME_ID)
                || !(request instanceof Request.SetData update)
                || !Registrations.SERVICES.contains(Truth.parent(String.valueOf(update.path())))) {
            return false;
        }
        faults.record(Fault.SECOND_PROCESS_WITH_THE_SAME_ID, client.process);
        long untilNanos = faults.until(0, 0.3);
        wire.up.delayUntil(untilNanos);
        // Otherwise the first process would take the znode back at once.
        wire.down.delayUntil(Math.max(untilNanos, faults.untilAnyTime()));
        return true;
    }

    /// Faults for the writes of applications, which are few among the heartbeats and the requests of locks.
    void aimAtChanges(RecipeClient client, Wire wire, Request request, @Nullable Attempt lease, RecipeClient operator) {
        // The checkers know a session of the operator only once it is connected.
        if (stage.isCalm() || client == operator || !operator.isConnected()) {
            return;
        }
        if (lease == null || !Locks.isGuardedWrite(request)) {
            deleteDuringInquiry(client, wire, request, operator);
        } else if (faults.has(Fault.LOST_REPLY) && random.nextInt(5) == 0) {
            inject(Fault.LOST_REPLY, client, wire, null);
        } else if (faults.has(Fault.OPERATOR_DELETES_A_CONTENDER) && random.nextInt(15) == 0) {
            for (Znode znode : stage.truth.children(lease.lock.path())) {
                if (znode.stat().czxid() == lease.czxid) {
                    String path = lease.lock.path() + "/" + znode.nameString();
                    deleteBeforeNextRequest(Fault.OPERATOR_DELETES_A_CONTENDER, path, wire, operator);
                }
            }
        }
    }

    /// Loses the reply to a write. The client then reads several znodes, and one of them is deleted in between.
    private void deleteDuringInquiry(RecipeClient client, Wire wire, Request request, RecipeClient operator) {
        if (!faults.has(Fault.DELETION_WHILE_A_WRITE_IS_IN_DOUBT)) {
            return;
        }
        String path = String.valueOf(request.path());
        if (CallChecker.UNGUARDED.equals(CallChecker.changedBy(request))) {
            readsSinceLostReply.remove(client);
            if (random.nextInt(3) == 0) {
                readsSinceLostReply.put(client, 0);
                inject(Fault.LOST_REPLY, client, wire, null);
            }
        } else if (request.op() == OpCode.GET_DATA
                && Subtree.contains(CallChecker.UNGUARDED, path)
                && readsSinceLostReply.containsKey(client)
                && readsSinceLostReply.merge(client, 1, Integer::sum) > 1) {
            readsSinceLostReply.remove(client);
            deleteBeforeNextRequest(Fault.DELETION_WHILE_A_WRITE_IS_IN_DOUBT, path, wire, operator);
        }
    }

    /// The earlier requests are usually answered first.
    private void deleteBeforeNextRequest(Fault fault, String path, Wire wire, RecipeClient operator) {
        faults.record(fault, path);
        stage.at(faults.until(0.02, 0.03), () -> operator.send(new Request.Delete(path, -1), _ -> {}));
        wire.up.delayNextUntil(faults.until(0.05, 0.08));
    }

    private void inject(Fault fault, RecipeClient client, Wire wire, @Nullable Attempt lease) {
        faults.record(fault, client.process);
        switch (fault) {
            case LOST_REQUEST -> {
                wire.up.lose();
                wire.resetAt(faults.until(0, 0.05));
            }
            case LOST_REPLY -> {
                wire.down.lose();
                wire.resetAt(faults.until(0, random.nextBoolean() ? 0.005 : 0.05));
                if (random.nextBoolean()) {
                    // The client's next server may not have applied the write yet.
                    faults.lag(1 + (wire.server + random.nextInt(2)) % Stage.SERVERS, faults.until(0.1, 0.3));
                }
            }
            case LATE_REQUEST -> {
                // It may arrive after the client has continued elsewhere.
                wire.up.delayUntil(random.nextBoolean() ? faults.until(0, 0.05) : faults.untilAnyTime());
                if (random.nextBoolean()) {
                    wire.resetAt(faults.until(0, 0.02));
                }
            }
            case LATE_REPLY -> wire.down.delayUntil(faults.until(0, 0.7));
            case PAUSE_BEFORE_A_REPLY ->
                client.process.pauseUntil(
                        lease == null || random.nextBoolean() ? faults.untilAnyTime() : nearTheEndOf(lease));
            case CRASH_BEFORE_A_REPLY ->
                stage.at(faults.until(0, 0.002), () -> faults.crash(wire.server, faults.until(0, 0.3)));
            default -> throw new IllegalStateException(fault + " does not wait for a request");
        }
    }

    private long nearTheEndOf(Attempt lease) {
        double remaining = -lease.overdueNanos() / (double) stage.timeoutNanos;
        return faults.until(Math.max(0, remaining - 0.1), remaining + 0.1);
    }

    /// The write is usually committed and answered first. The leader learns of the session's last requests only with
    /// its next ping, and so not at all.
    private void cutFollower(RecipeClient client, Wire wire) {
        if (!faults.has(Fault.FOLLOWER_CUT_AFTER_A_REPLY)
                || stage.now() < nextCutNanos
                || wire.server == faults.leader()) {
            return;
        }
        faults.record(Fault.FOLLOWER_CUT_AFTER_A_REPLY, wire.server + " with " + client.process);
        long untilNanos = faults.until(1, 1.4);
        nextCutNanos = untilNanos;
        faults.cutFromAllBut(client, wire.server, untilNanos);
        stage.at(faults.until(0.005, 0.02), () -> faults.isolate(wire.server, untilNanos));
        if (random.nextInt(3) == 0) {
            client.process.pauseUntil(faults.until(0.2, 0.4));
        }
    }
}

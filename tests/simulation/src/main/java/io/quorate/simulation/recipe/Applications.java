package io.quorate.simulation.recipe;

import io.quorate.model.SessionId;
import io.quorate.protocol.client.Request;
import io.quorate.recipe.Reply;
import io.quorate.tree.Znode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/// The processes of a run: the applications, and an operator who deletes znodes.
final class Applications {
    static final int OPERATOR_HOST = 0;

    final LeaseChecker leases;
    final CallChecker calls;
    final RecipeClient operator;

    private final Stage stage;
    private final Registrations registrations;
    private final Application.Workload workload;
    private final RecipeClient.Tap tap;
    private final List<Application> started = new ArrayList<>();

    /// @param ambushes aims faults at requests and replies
    Applications(Stage stage, Ambushes ambushes) {
        this.stage = stage;
        tap = new Traffic(ambushes);
        operator = new RecipeClient(stage, "operator", OPERATOR_HOST, tap);
        leases = new LeaseChecker(stage, operator::hasHad);
        new GuardChecker(stage, leases);
        calls = new CallChecker(stage, leases, operator::hasHad);
        registrations = new Registrations(stage);
        RandomGenerator random = stage.streams.stream("workload");
        workload = Application.Workload.of(random);
        if (workload.hasPlainWrites()) {
            new Multis(stage, operator).start();
        }
        for (int host = Stage.pick(random, 2, 3, 3, 4); host > 0; host--) {
            start(host);
        }
    }

    /// Starts a process, whether or not the host has one.
    void start(int host) {
        RecipeClient client = new RecipeClient(stage, "host" + host + "." + started.size(), host, tap);
        started.add(new Application(stage, client, workload, leases, calls, registrations));
    }

    /// Starts a second process, if the host has exactly one.
    void startTwin(int host) {
        if (running().stream().filter(one -> one.client.host == host).count() == 1) {
            start(host);
        }
    }

    List<Application> running() {
        return started.stream()
                .filter(application -> application.client.isOpen())
                .toList();
    }

    private final class Traffic implements RecipeClient.Tap {
        private final Ambushes ambushes;

        Traffic(Ambushes ambushes) {
            this.ambushes = ambushes;
        }

        @Override
        public void onRequested(RecipeClient client, Request request) {
            calls.onRequested(client, request);
        }

        @Override
        public void onSending(RecipeClient client, Wire wire, Request request, SessionId session, int xid) {
            calls.onSending(request, session, xid);
            ambushes.aimAtChanges(client, wire, request, leases.leaseOf(client), operator);
            ambushes.onSending(client, wire, request, leases.leaseOf(client));
            if (ambushes.delaysUpdate(client, wire, request)) {
                stage.at(stage.now(), () -> startTwin(client.host));
            }
        }

        @Override
        public void onDialed(RecipeClient client) {
            ambushes.onDialed(client);
        }

        @Override
        public void onReply(RecipeClient client, Request request, Reply reply) {
            if (reply.code() == Reply.CONNECTION_LOSS
                    && request instanceof Request.Create create
                    && isCommitted(create)) {
                stage.count(Situation.REPLY_TO_A_CREATE_LOST);
            }
            if (reply.failedOperation() == 0 && Locks.isGuardedWrite(request)) {
                stage.count(Situation.GUARDED_WRITE_REJECTED_BY_SERVERS);
            }
        }

        @Override
        public void onShortened(RecipeClient client, long untilNanos) {
            leases.onShortened(client, untilNanos);
        }

        private boolean isCommitted(Request.Create create) {
            String parent = Truth.parent(String.valueOf(create.path()));
            for (Znode znode : stage.truth.children(parent)) {
                if (Locks.isLock(parent) && Arrays.equals(znode.data(), create.data())) {
                    return true;
                }
            }
            return false;
        }

        @Override
        public void onWoken(RecipeClient client, String deleted, List<Request> requests) {
            leases.queues.onWoken(client, deleted, requests);
        }
    }
}

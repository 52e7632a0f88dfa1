package io.quorate.replica;

import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Requests;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;

/// The operations that have an allocation budget. Values have 100 bytes unless the name says otherwise.
enum Workload {
    READ(Step.counted(slot -> Requests.getData(existing(slot), false))),
    EXISTS(Step.counted(slot -> Requests.exists(existing(slot), false))),

    /// Lists ten children.
    CHILDREN(Step.counted(_ -> new Request.Watchable(OpCode.GET_CHILDREN, "/list", false))),

    WRITE(Step.counted(Workload::write)),
    CREATE(Step.counted(slot -> create(added(slot))), Step.uncounted(Workload::delete)),
    DELETE(Step.uncounted(slot -> create(added(slot))), Step.counted(Workload::delete)),

    /// A check, a write, a create and a delete in one txn.
    MULTI(Step.counted(slot ->
            Requests.multi(new Request.Check(existing(slot), -1), write(slot), create(added(slot)), delete(slot)))),

    /// A read that sets a watch, and the write that triggers it.
    WRITE_WATCHED(Step.counted(slot -> Requests.getData(existing(slot), true)), new Step(Workload::write, true, 1)),

    WRITE_10K(Step.counted(slot -> new Request.SetData(existing(slot), new byte[10_240], -1)));

    /// One request for each slot. A slot is a place for one request in flight, and has a znode of its own.
    ///
    /// @param watchEvents how many watch events each request causes
    record Step(IntFunction<Request> request, boolean isCounted, int watchEvents) {
        static Step counted(IntFunction<Request> request) {
            return new Step(request, true, 0);
        }

        static Step uncounted(IntFunction<Request> request) {
            return new Step(request, false, 0);
        }
    }

    /// Creates the znodes that the workloads use: for 300 slots, 900 below one parent.
    static final List<Step> SETUP = List.of(
            Step.uncounted(slot -> create(slot == 0 ? "/load" : slot == 1 ? "/list" : "/other-" + slot)),
            Step.uncounted(slot -> create(slot < 10 ? "/list/child-" + slot : "/other-" + slot + "/child")),
            Step.uncounted(slot -> create(existing(slot))),
            Step.uncounted(slot -> create(existing(slot) + "-a")),
            Step.uncounted(slot -> create(existing(slot) + "-b")));

    @SuppressWarnings("ImmutableEnumChecker") // neither the list nor its steps change
    final List<Step> steps;

    Workload(Step... steps) {
        this.steps = List.of(steps);
    }

    /// The name in the budgets and on the command line.
    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static String existing(int slot) {
        return "/load/znode-" + (1000 + slot);
    }

    private static String added(int slot) {
        return existing(slot) + "-new";
    }

    private static Request write(int slot) {
        return new Request.SetData(existing(slot), new byte[100], -1);
    }

    private static Request create(String path) {
        return Requests.create(path, new byte[100], 0);
    }

    private static Request delete(int slot) {
        return new Request.Delete(added(slot), -1);
    }
}

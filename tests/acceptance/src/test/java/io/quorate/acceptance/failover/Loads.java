package io.quorate.acceptance.failover;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Fault;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.acceptance.load.Parallel;
import io.quorate.harness.Failures;
import java.util.ArrayList;
import java.util.List;

/// All loads of one test. The testbed closes them.
final class Loads {
    private final Testbed testbed;
    private final List<Load> loads = new ArrayList<>();

    Loads(Testbed testbed) {
        this.testbed = testbed;
    }

    Loads add(Load load) {
        loads.add(testbed.closing(load));
        return this;
    }

    /// Adds a {@link WriterLoad} at each server. Its witness uses the next server.
    Loads addWriters(List<Member> servers, int valueBytes) throws Exception {
        for (int i = 0; i < servers.size(); i++) {
            StockClient witness = connect(servers.get((i + 1) % servers.size()));
            StockClient client = connect(servers.get(i));
            add(new WriterLoad(client, witness, "writer-" + loads.size(), WriterLoad.OPEN, valueBytes));
        }
        return this;
    }

    Loads addWriters(Member... servers) throws Exception {
        return addWriters(List.of(servers), Integer.BYTES);
    }

    /// A session that outlasts each change of leader.
    StockClient connect(Member server) {
        return testbed.closing(StockClient.connect(server.address(), Load.SESSION_MILLIS));
    }

    /// Makes `victim` the leader before each change, so that no other server is stopped or cut off.
    void survive(List<Fault> changes, Ensemble ensemble, Member victim) {
        awaitProgress();
        for (Fault change : changes) {
            Ensemble.handOverTo(victim);
            awaitProgress();
            change.replace(victim, ensemble, this::awaitProgress);
            ensemble.awaitServing();
        }
    }

    void awaitProgress() {
        try {
            Parallel.forEach(loads, Load::awaitProgress);
        } catch (Exception e) {
            throw new AssertionError(Failures.brief(e), e);
        }
    }

    void finish() throws Exception {
        awaitProgress();
        for (Load load : loads) {
            load.finish();
        }
    }
}

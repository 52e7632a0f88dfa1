package io.quorate.acceptance.load;

import io.quorate.acceptance.harness.Agreement;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Stalls;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.TreeImage;
import io.quorate.acceptance.harness.Worker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.ZooDefs.Ids;

/// {@link Ledger}s that write while servers stop and start. They may lose their connections, but not their sessions.
public final class Writers implements AutoCloseable {
    /// Leaves CPU time for servers that start and elect.
    public static final Duration PAUSE = Duration.ofMillis(60);

    /// The maximum, so that sessions survive every outage.
    public static final int SESSION_MILLIS = 60_000;

    /// The number of rounds that counts as progress. The first one may have begun earlier.
    private static final int PROGRESS = 4;

    private final List<Session> sessions = new ArrayList<>();
    private final List<Ledger> ledgers = new ArrayList<>();
    private final List<Worker> workers = new ArrayList<>();

    public Writers(Ensemble ensemble, int count) throws Exception {
        this(ensemble, count, PAUSE);
    }

    public Writers(Ensemble ensemble, int count, Duration pause) throws Exception {
        this(ensemble.connectString(), count, pause, SESSION_MILLIS);
    }

    /// Every second writer, beginning with the first, creates ephemeral znodes.
    ///
    /// @param servers may include future addresses of servers
    /// @param pause between two rounds of a writer
    public Writers(String servers, int count, Duration pause, int sessionMillis) throws Exception {
        for (int number = 0; number < count; number++) {
            String name = "writer-" + number;
            sessions.add(Session.lasting(name, StockClient.connect(servers, sessionMillis)));
            var content = new PlainRequests.Content(Ids.OPEN_ACL_UNSAFE, Integer.BYTES, number % 2 == 0);
            Ledger ledger = Ledger.of(name, sessions.getLast(), content);
            ledgers.add(ledger);
            workers.add(new Worker(name, new Stalls(), pause, ledger::write));
        }
    }

    /// Blocks until every client has had some more of its writes acknowledged.
    public void awaitProgress() {
        Worker.awaitProgress(workers, PROGRESS);
    }

    /// Stops the writes and keeps the sessions.
    public void pause() throws InterruptedException {
        for (Worker worker : workers) {
            worker.pause();
        }
    }

    /// Asserts that the tree has every acknowledged write, and nothing that no client wrote.
    public void verify(TreeImage image) {
        ledgers.forEach(ledger -> ledger.verify(image));
    }

    /// Stops the writes, and verifies the tree on which the running servers must agree.
    public TreeImage pauseAndVerify(Ensemble ensemble) throws Exception {
        pause();
        TreeImage image = Agreement.assertSameTrees(ensemble);
        verify(image);
        return image;
    }

    /// Also ends the sessions.
    @Override
    public void close() {
        workers.forEach(Worker::close);
        sessions.forEach(Session::close);
    }
}

package io.quorate.acceptance.load;

import io.quorate.acceptance.harness.TreeImage;
import io.quorate.acceptance.harness.Worker;
import java.time.Duration;
import java.util.List;
import org.apache.zookeeper.ZooKeeper;

/// One use of the ensemble, with its checks.
interface Activity {
    /// Work for one thread. An iteration returns only when it knows the result of its writes.
    ///
    /// @param pause between two iterations
    record Task(String name, Duration pause, Worker.Work work) {}

    List<Task> tasks();

    /// Asserts what becomes true some time after the tasks have paused. It is retried.
    default void assertSettled(ZooKeeper reader) throws Exception {}

    /// Asserts what is true as soon as the tasks have paused.
    default void verify(TreeImage image) {}
}

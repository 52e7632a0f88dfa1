package io.quorate.acceptance.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.harness.Eventually;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// Counts how often the threads of three servers go to sleep. Change a budget only with a reason, and give that in the
/// commit. A busy machine adds wake-ups, so one measurement within the budget is enough.
@Tag("long")
@EnabledOnOs(OS.LINUX)
final class WakeUpBudgetTest extends OnTestbed {
    private static final int REQUESTS = 500;

    /// The names of the JVM's own threads begin with a capital letter.
    private static final Pattern STATUS =
            Pattern.compile("(?s)\\AName:\\s+[a-z].*\\nvoluntary_ctxt_switches:\\s+(\\d+)");

    @Test
    void anIdleSecondALoneReadAndALoneWrite() throws Exception {
        // How often a thread sleeps in a flush depends on the disk.
        Ensemble ensemble = testbed.ensemble(
                        3, Map.of("forceSync", "no", "tickTime", "2000", "leaderTimeoutMillis", "800"))
                .asProcesses();
        for (Member member : ensemble.members()) {
            member.setEnvironment("JAVA_TOOL_OPTIONS", "-XX:ActiveProcessorCount=2");
        }
        ensemble.start();
        ZooKeeper client = testbed.connect(ensemble.followers().getFirst()).zk();

        assertBudget(ensemble, "an idle second", 60, 5, () -> {
            TimeUnit.SECONDS.sleep(1);
            return true;
        });
        assertBudget(ensemble, "a read", 1.2, REQUESTS, () -> client.exists("/", false));
        assertBudget(ensemble, "a write at a follower", 10, REQUESTS, () -> client.setData("/", new byte[100], -1));
    }

    private static void assertBudget(Ensemble ensemble, String name, double budget, int times, Callable<?> work) {
        Eventually.passes(name + " is within its budget", () -> {
            long before = wakeUps(ensemble);
            for (int i = 0; i < times; i++) {
                work.call();
            }
            assertThat((wakeUps(ensemble) - before) / (double) times)
                    .isPositive()
                    .isLessThanOrEqualTo(budget);
        });
    }

    private static long wakeUps(Ensemble ensemble) throws IOException {
        long sum = 0;
        for (Member member : ensemble.members()) {
            for (String thread : member.readForEachThread("status")) {
                Matcher status = STATUS.matcher(thread);
                sum += status.find() ? Long.parseLong(status.group(1)) : 0;
            }
        }
        return sum;
    }
}

package io.quorate.benchmark.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ThreadTimesTest {
    @Test
    void threadsAreSummedByKindWithoutCompilersAndEndedOnes(@TempDir Path tasks) throws IOException {
        thread(tasks, "replica-3-1", 1);
        thread(tasks, "sockets-2-1", 10);
        thread(tasks, "sockets-2-2", 20);
        thread(tasks, "storage", 100);
        thread(tasks, "GC Thread#0", 200);
        thread(tasks, "C2 CompilerThre", 1000);
        Files.createDirectory(tasks.resolve("ended"));

        assertThat(ThreadTimes.read(tasks)).isEqualTo(new ThreadTimes(1, 30, 300));
    }

    private static void thread(Path tasks, String name, long nanos) throws IOException {
        Path thread = Files.createDirectory(tasks.resolve(Long.toString(nanos)));
        Files.writeString(thread.resolve("comm"), name + "\n");
        Files.writeString(thread.resolve("schedstat"), nanos + " 5 7\n");
    }
}

package io.quorate.acceptance.migration;

import io.quorate.acceptance.Application;
import io.quorate.acceptance.TreeImage;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.InteractiveProcess;
import io.quorate.acceptance.harness.Programs;
import java.nio.file.Path;
import java.time.Duration;

/// Kazoo clients in one Python process: a writer, lock holders and a watcher. The process reports their progress.
final class Kazoo implements AutoCloseable {
    private final InteractiveProcess program;
    private final Part writing = new Part("kazoo: writes", 1);
    private final Part locking = new Part("kazoo: a lock", 4);
    private boolean ended;

    /// @param errorDirectory the directory for the program's standard error
    Kazoo(Ensemble ensemble, Path errorDirectory) {
        program = InteractiveProcess.with(
                Programs.inPython(
                        "kazoo_traffic.py", ensemble.connectString(), Integer.toString(Traffic.SESSION_MILLIS)),
                errorDirectory);
        String _ = readLine();
        requestReport();
    }

    Application writing() {
        return writing;
    }

    Application locking() {
        return locking;
    }

    private String readLine() {
        return program.next().orElseThrow(() -> new AssertionError("the program in Python has ended"));
    }

    private synchronized void requestReport() {
        program.send("report");
        String[] words = readLine().split(" ");
        writing.parseReport(words);
        locking.parseReport(words);
    }

    /// Closes the sessions first. Otherwise they could expire while the test compares the servers.
    @Override
    public void close() {
        if (!ended) {
            ended = true;
            program.send("end");
            String _ = readLine();
        }
        program.close();
    }

    /// One of the program's activities.
    private final class Part implements Application {
        private final String name;
        private final int place;
        private int done;
        private long longestMillis;

        Part(String name, int place) {
            this.name = name;
            this.place = place;
        }

        /// @param words a report: each activity's name, followed by its count and its longest stall
        void parseReport(String[] words) {
            done = Integer.parseInt(words[place]);
            longestMillis = Math.max(longestMillis, Long.parseLong(words[place + 1]));
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public int done() {
            requestReport();
            return done;
        }

        @Override
        public Duration takeLongestStall() {
            requestReport();
            long longest = longestMillis;
            longestMillis = 0;
            return Duration.ofMillis(longest);
        }

        @Override
        public void throwIfFailed() {
            requestReport();
        }

        @Override
        public void pause() {
            if (this == writing) {
                program.send("pause");
                String _ = readLine();
            }
        }

        /// The program verifies its own results.
        @Override
        public void verify(TreeImage image) {}

        @Override
        public void close() {
            Kazoo.this.close();
        }
    }
}

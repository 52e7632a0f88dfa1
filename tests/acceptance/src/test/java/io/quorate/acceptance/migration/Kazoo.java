package io.quorate.acceptance.migration;

import io.quorate.acceptance.TreeImage;
import io.quorate.acceptance.harness.Conversation;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Programs;
import java.nio.file.Path;
import java.time.Duration;

/// Kazoo clients in one Python process: a writer, lock holders and a watcher. The process reports their progress.
final class Kazoo implements AutoCloseable {
    private final Conversation program;
    private final Part writing = new Part("kazoo: writes", 1);
    private final Part locking = new Part("kazoo: a lock", 4);
    private boolean ended;

    /// @param complaints the directory for the program's standard error
    Kazoo(Ensemble ensemble, Path complaints) {
        program = Conversation.with(
                Programs.inPython(
                        "kazoo_traffic.py", ensemble.connectString(), Integer.toString(Traffic.SESSION_MILLIS)),
                complaints);
        String _ = heard();
        ask();
    }

    Occupation writing() {
        return writing;
    }

    Occupation locking() {
        return locking;
    }

    private String heard() {
        return program.next().orElseThrow(() -> new AssertionError("the program in Python has ended"));
    }

    private synchronized void ask() {
        program.answer("report");
        String[] words = heard().split(" ");
        writing.hear(words);
        locking.hear(words);
    }

    /// Closes the sessions first. Otherwise they could expire while the test compares the servers.
    @Override
    public void close() {
        if (!ended) {
            ended = true;
            program.answer("end");
            String _ = heard();
        }
        program.close();
    }

    /// One of the program's activities.
    private final class Part implements Occupation {
        private final String name;
        private final int place;
        private int done;
        private long longestMillis;

        Part(String name, int place) {
            this.name = name;
            this.place = place;
        }

        /// @param words a report: each activity's name, followed by its count and its longest stall
        void hear(String[] words) {
            done = Integer.parseInt(words[place]);
            longestMillis = Math.max(longestMillis, Long.parseLong(words[place + 1]));
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public int done() {
            ask();
            return done;
        }

        @Override
        public Duration takeLongestStall() {
            ask();
            long longest = longestMillis;
            longestMillis = 0;
            return Duration.ofMillis(longest);
        }

        @Override
        public void failIfSurprised() {
            ask();
        }

        @Override
        public void pause() {
            if (this == writing) {
                program.answer("pause");
                String _ = heard();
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

package io.quorate.shell;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import org.apache.zookeeper.ZooKeeperMain;

/// Apache's own command line, in this process. It keeps the streams that it finds when it is loaded, so
/// these are exchanged once, for streams whose target changes.
final class ApacheShell {
    private static final Switch OUT = new Switch(System.out);
    private static final Switch ERR = new Switch(System.err);

    static {
        System.setOut(new PrintStream(OUT, true, UTF_8));
        System.setErr(new PrintStream(ERR, true, UTF_8));
    }

    private ApacheShell() {}

    /// Loaded only after the streams are exchanged.
    private static final class OneCommand extends ZooKeeperMain {
        OneCommand(List<String> arguments) throws IOException, InterruptedException {
            super(arguments.toArray(new String[0]));
        }

        /// A session that stayed open would print events into the output of later tests, and
        /// reconnect to their ports. Closing it sleeps for 100 ms.
        int execute(ExecutorService closing) throws IOException, InterruptedException {
            processCmd(cl);
            printWatches = false;
            var _ = closing.submit(() -> zk.close(60_000));
            return exitCode;
        }
    }

    static Outcome run(String server, List<String> words, ExecutorService closing)
            throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of("-server", server));
        arguments.addAll(words);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        OUT.target = out;
        ERR.target = err;
        try {
            int exitCode = new OneCommand(arguments).execute(closing);
            return new Outcome(out.toString(UTF_8), err.toString(UTF_8), exitCode);
        } finally {
            OUT.target = OUT.copy;
            ERR.target = ERR.copy;
        }
    }

    private static final class Switch extends OutputStream {
        private final OutputStream copy;
        private volatile OutputStream target;

        Switch(OutputStream copy) {
            this.copy = copy;
            this.target = copy;
        }

        @Override
        public void write(int value) throws IOException {
            target.write(value);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            target.write(bytes, offset, length);
        }

        @Override
        public void flush() throws IOException {
            target.flush();
        }
    }
}

package io.quorate.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.InteractiveProcess;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.Programs;
import io.quorate.harness.Command;
import java.nio.file.Path;

/// A client in another language that works like a {@link WriterLoad}. It repeats each line of its input after two more
/// rounds, ends after `finish`, and exits with an error at the first unexpected result.
record ProgramLoad(InteractiveProcess program) implements Load {
    private static final String SESSION = Integer.toString(SESSION_MILLIS);

    private ProgramLoad(Command command, Path directory) {
        this(InteractiveProcess.with(command, directory));
    }

    static ProgramLoad kazoo(Member server, Path directory) {
        return new ProgramLoad(Programs.inPython("kazoo_counter.py", server.address(), SESSION), directory);
    }

    static ProgramLoad inC(Member server, Path directory) {
        return new ProgramLoad(Programs.inC("c_counter", server.address(), SESSION), directory);
    }

    @Override
    public void awaitProgress() {
        ask("progress");
    }

    @Override
    public void finish() {
        ask("finish");
        assertThat(program.next()).isEmpty();
    }

    private void ask(String line) {
        program.send(line);
        assertThat(program.next()).contains(line);
    }

    @Override
    public void close() {
        program.close();
    }
}

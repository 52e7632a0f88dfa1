package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class SimulateMainTest {
    @Test
    void traceIsPrintedForARunThatPasses() {
        StringWriter out = new StringWriter();
        CommandLine command = new CommandLine(new SimulateMain()).setOut(new PrintWriter(out));

        assertThat(command.execute("--seed", "1", "--servers", "1", "--trace")).isZero();

        assertThat(out.toString()).contains(" ms  server 1  ");
    }
}

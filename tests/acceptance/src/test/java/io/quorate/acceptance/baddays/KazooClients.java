package io.quorate.acceptance.baddays;

import io.quorate.acceptance.baddays.Journal.Kind;
import io.quorate.acceptance.harness.InteractiveProcess;
import io.quorate.acceptance.harness.Programs;
import java.nio.file.Path;

/// The {@link Client}s that use kazoo and its `Lock`, all in one process.
final class KazooClients implements AutoCloseable {
    private final InteractiveProcess program;
    private final Journal journal;

    KazooClients(Path directory, Journal journal) {
        this.journal = journal;
        program = InteractiveProcess.with(
                Programs.inPython("kazoo_bad_day.py", Integer.toString(Client.WRITE_PAUSE_MILLIS)), directory);
    }

    /// Returns when the client is connected and holds its locks.
    ///
    /// @param hosts tried in this order
    void start(Client client, String hosts) {
        ask(String.join(
                ";",
                client.name(),
                hosts,
                Integer.toString(client.sessionMillis()),
                Boolean.toString(client.writes()),
                String.join(" ", client.holds()),
                String.join(" ", client.awaits())));
    }

    /// Adds to the journal what the clients have seen since the last call.
    void collect() {
        ask("");
    }

    private void ask(String request) {
        program.send(request);
        for (String line = next(); !line.isEmpty(); line = next()) {
            String[] fields = line.split(";", -1);
            journal.add(new Journal.Entry(Long.parseLong(fields[0]), fields[1], Kind.valueOf(fields[2]), fields[3]));
        }
    }

    private String next() {
        return program.next().orElseThrow();
    }

    @Override
    public void close() {
        program.close();
    }
}

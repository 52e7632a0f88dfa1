package io.quorate.acceptance.differential;

import io.quorate.acceptance.differential.ScriptRun.StepTranscript;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.acceptance.load.Parallel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// A standalone ZooKeeper and a standalone Quorate that run the same script in parallel. Both are reused for the
/// next script, unless the versions of their reserved znodes differ.
final class ServerPair implements AutoCloseable {
    private final Testbed testbed;
    private final ServerProfile profile;
    /// ZooKeeper, then Quorate.
    private final List<ServerUnderTest> servers = new ArrayList<>();

    ServerPair(Testbed testbed, ServerProfile profile) {
        this.testbed = testbed;
        this.profile = profile;
    }

    /// Both transcripts of one script.
    record Transcripts(List<StepTranscript> apache, List<StepTranscript> quorate) {}

    Transcripts ask(Script script) throws Exception {
        if (servers.isEmpty()
                || !servers.getFirst()
                        .reservedVersions()
                        .equals(servers.getLast().reservedVersions())) {
            replace();
        }
        List<List<StepTranscript>> both = Parallel.map(servers, server -> runOn(script, server));
        return new Transcripts(both.getFirst(), both.getLast());
    }

    private static List<StepTranscript> runOn(Script script, ServerUnderTest server) throws IOException {
        try {
            return ScriptRun.of(script, server);
        } catch (IOException e) {
            throw new IOException("the end of " + server + " while it was asked:\n" + script, e);
        }
    }

    /// Starts fresh servers.
    void replace() throws Exception {
        close();
        for (Flavor flavor : List.of(Flavor.APACHE, Flavor.QUORATE)) {
            servers.add(new ServerUnderTest(testbed.standalone(flavor, profile.settings())));
        }
    }

    @Override
    public void close() throws IOException {
        while (!servers.isEmpty()) {
            servers.removeLast().close();
        }
    }
}

package io.quorate.acceptance.differential;

import io.quorate.acceptance.differential.ScriptRun.StepTranscript;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.Testbed;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// A standalone ZooKeeper and a standalone Quorate that run the same script in parallel. Both are reused for the
/// next script, unless the versions of their reserved znodes differ.
final class ServerPair implements AutoCloseable {
    private final Testbed testbed;
    private final ServerProfile profile;
    private final ExecutorService threads = Executors.newFixedThreadPool(2);
    private @Nullable ServerUnderTest apache;
    private @Nullable ServerUnderTest quorate;
    private int starts;

    ServerPair(Testbed testbed, ServerProfile profile) {
        this.testbed = testbed;
        this.profile = profile;
    }

    /// Both transcripts of one script.
    record Transcripts(List<StepTranscript> apache, List<StepTranscript> quorate) {}

    Transcripts ask(Script script) throws Exception {
        ready();
        ServerUnderTest one = Objects.requireNonNull(apache);
        ServerUnderTest other = Objects.requireNonNull(quorate);
        return both(() -> runOn(script, one), () -> runOn(script, other), Transcripts::new);
    }

    private static List<StepTranscript> runOn(Script script, ServerUnderTest server) throws IOException {
        try {
            return ScriptRun.of(script, server);
        } catch (IOException e) {
            throw new IOException("the end of " + server + " while it was asked:\n" + script, e);
        }
    }

    private void ready() throws Exception {
        if (apache != null && quorate != null && apache.reservedVersions().equals(quorate.reservedVersions())) {
            return;
        }
        replace();
    }

    /// Starts fresh servers.
    void replace() throws Exception {
        stopServers();
        starts++;
        boolean _ =
                both(() -> apache = started(Flavor.APACHE), () -> quorate = started(Flavor.QUORATE), (_, _) -> true);
    }

    /// The number of pairs started so far.
    int starts() {
        return starts;
    }

    private ServerUnderTest started(Flavor flavor) throws IOException {
        Ensemble ensemble;
        synchronized (testbed) {
            ensemble = testbed.ensemble(List.of(flavor), profile.settings());
        }
        Member member = ensemble.start().member(1);
        return new ServerUnderTest(member);
    }

    private <T, R> R both(Callable<T> one, Callable<T> other, BiFunction<T, T, R> joining) throws Exception {
        Future<T> first = threads.submit(one);
        Future<T> second = threads.submit(other);
        try {
            return joining.apply(first.get(), second.get());
        } catch (ExecutionException e) {
            throw new AssertionError("one of the servers cannot be asked any more", e);
        }
    }

    private void stopServers() throws IOException {
        if (apache != null) {
            apache.close();
            apache = null;
        }
        if (quorate != null) {
            quorate.close();
            quorate = null;
        }
    }

    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        stopServers();
    }
}

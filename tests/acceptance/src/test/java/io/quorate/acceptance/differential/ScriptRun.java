package io.quorate.acceptance.differential;

import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// One run of a script on one server.
final class ScriptRun {
    private static final int SHORTEST_TIMEOUT_MILLIS = 200;
    private static final Frame AUTHENTICATE =
            Frame.of(new Request.Auth(0, "digest", ServerUnderTest.SUPER_CREDENTIALS));
    private static final Frame CLOSE_SESSION = Frame.of(new Request.Bare(OpCode.CLOSE_SESSION));

    private final ServerUnderTest server;
    private final Normalizer normalizer;
    private final SortedMap<Integer, SessionClient> clients = new TreeMap<>();

    private ScriptRun(ServerUnderTest server) {
        this.server = server;
        this.normalizer = new Normalizer(server.lastZxid());
    }

    /// The transcript of one step.
    record StepTranscript(String step, List<TranscriptLine> transcript) {}

    /// The transcripts of all steps, then the pending events of each session, then the tree. Resets the server
    /// afterwards.
    static List<StepTranscript> of(Script script, ServerUnderTest server) throws IOException {
        var run = new ScriptRun(server);
        List<StepTranscript> transcripts = new ArrayList<>();
        try {
            for (Step step : script.steps()) {
                List<TranscriptLine> transcript = new ArrayList<>();
                try {
                    run.perform(step, transcript);
                } catch (SocketTimeoutException e) {
                    transcript.add(TranscriptLine.of("silence"));
                    run.client(step).disconnect();
                }
                transcripts.add(new StepTranscript(step.toString(), transcript));
            }
            run.clients.forEach((number, client) -> transcripts.add(run.last(number, client)));
            transcripts.add(new StepTranscript("the tree", server.tree(run.normalizer)));
            for (SessionClient client : run.clients.values()) {
                end(client);
            }
        } finally {
            for (SessionClient client : run.clients.values()) {
                client.close();
            }
        }
        server.reset();
        return transcripts;
    }

    private StepTranscript last(int number, SessionClient client) {
        List<TranscriptLine> transcript = new ArrayList<>();
        try {
            client.readEvents(transcript);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
        return new StepTranscript("what #" + number + " hears at last", transcript);
    }

    /// Uses a new connection, as the server may be closing the old one. Authenticates first, as `enforce.auth`
    /// also applies to closeSession.
    private static void end(SessionClient client) throws IOException {
        List<TranscriptLine> ignored = new ArrayList<>();
        if (client.hasSession()) {
            client.reconnect(Handshake.PLAIN, ignored);
        }
        if (client.isConnected()) {
            client.ask(List.of(AUTHENTICATE, CLOSE_SESSION), ignored);
        }
    }

    private void perform(Step step, List<TranscriptLine> transcript) throws IOException {
        SessionClient client = client(step);
        switch (step) {
            case Step.Send(int _, List<Frame> frames) -> {
                client.connect(transcript);
                client.ask(frames, transcript);
                Frame last = frames.getLast();
                if (last.isLast(transcript.getLast().error())) {
                    client.expectEnd(transcript);
                }
                if (last.mayClose()) {
                    client.readEvents(transcript);
                }
            }
            case Step.Disconnect _ -> {
                client.readEvents(transcript);
                client.disconnect();
            }
            case Step.Reconnect(int _, Handshake handshake) -> {
                client.readEvents(transcript);
                client.reconnect(handshake, transcript);
            }
            case Step.Expire _ -> {
                client.connect(transcript);
                client.readEvents(transcript);
                expire(client, transcript);
            }
            case Step.SendGarbage(int _, List<Byte> bytes) -> {
                client.connect(transcript);
                byte[] sent = new byte[bytes.size()];
                for (int i = 0; i < sent.length; i++) {
                    sent[i] = bytes.get(i);
                }
                client.sendGarbage(sent, transcript);
            }
        }
    }

    private SessionClient client(Step step) {
        return clients.computeIfAbsent(step.session(), number -> new SessionClient(number, server.port(), normalizer));
    }

    private void expire(SessionClient client, List<TranscriptLine> transcript) throws IOException {
        long before = server.askLastZxid();
        client.shortenTimeout(SHORTEST_TIMEOUT_MILLIS, transcript);
        server.awaitZxidAfter(before);
        transcript.add(TranscriptLine.of("expired at zxid=" + normalizer.zxid(server.lastZxid())));
    }
}

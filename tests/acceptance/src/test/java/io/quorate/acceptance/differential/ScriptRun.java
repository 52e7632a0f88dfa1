package io.quorate.acceptance.differential;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// One run of a script on one server.
final class ScriptRun {
    private static final Frame AUTHENTICATE =
            Frame.of(new Request.Auth(0, "digest", ServerUnderTest.SUPER_CREDENTIALS));
    private static final Frame CLOSE_SESSION = Frame.of(new Request.Bare(OpCode.CLOSE_SESSION));

    private final ServerUnderTest server;
    private final Normalizer normalizer;
    private final SortedMap<Integer, SessionClient> clients = new TreeMap<>();

    /// Of the current step.
    private final List<TranscriptLine> transcript = new ArrayList<>();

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
                try {
                    run.perform(step);
                } catch (SocketTimeoutException e) {
                    run.transcript.add(TranscriptLine.of("silence"));
                    run.client(step).disconnect();
                }
                transcripts.add(run.endStep(step.toString()));
            }
            for (Map.Entry<Integer, SessionClient> client : run.clients.entrySet()) {
                client.getValue().readEvents();
                transcripts.add(run.endStep("the last events of #" + client.getKey()));
            }
            transcripts.add(new StepTranscript("the tree", server.tree(run.normalizer)));
            for (SessionClient client : run.clients.values()) {
                end(client);
            }
        } finally {
            for (SessionClient client : run.clients.values()) {
                client.disconnect();
            }
        }
        server.reset();
        return transcripts;
    }

    private StepTranscript endStep(String step) {
        var ended = new StepTranscript(step, List.copyOf(transcript));
        transcript.clear();
        return ended;
    }

    /// Uses a new connection, as the server may be closing the old one. Authenticates first, as `enforce.auth`
    /// also applies to closeSession.
    private static void end(SessionClient client) throws IOException {
        if (client.hasSession()) {
            client.reconnect(Handshake.PLAIN);
        }
        if (client.isConnected()) {
            client.ask(List.of(AUTHENTICATE, CLOSE_SESSION));
        }
    }

    private void perform(Step step) throws IOException {
        SessionClient client = client(step);
        switch (step) {
            case Step.Send(int _, List<Frame> frames) -> {
                client.connect();
                client.ask(frames);
                Frame last = frames.getLast();
                if (last.isLast(transcript.getLast().error())) {
                    client.expectEnd();
                }
                if (last.mayClose()) {
                    client.readEvents();
                }
            }
            case Step.Disconnect _ -> {
                client.readEvents();
                client.disconnect();
            }
            case Step.Reconnect(int _, Handshake handshake) -> {
                client.readEvents();
                client.reconnect(handshake);
            }
            case Step.Expire(int _, String path) -> {
                client.readEvents();
                end(client);
                expire(client, path);
            }
            case Step.SendGarbage(int _, String hex) -> {
                client.connect();
                client.sendGarbage(HexFormat.of().parseHex(hex));
            }
        }
    }

    private SessionClient client(Step step) {
        return clients.computeIfAbsent(
                step.session(), number -> new SessionClient(number, server.port(), normalizer, transcript));
    }

    /// It takes a new session, because with Quorate a shorter timeout does not shorten the time that a session has
    /// left.
    private void expire(SessionClient client, String path) throws IOException {
        var ephemeral = new Request.Create(OpCode.CREATE, path, new byte[0], List.copyOf(Acl.OPEN), 1, 0);
        server.awaitZxidAfter(client.abandonAfter(List.of(AUTHENTICATE, Frame.of(ephemeral))));
        transcript.add(TranscriptLine.of("expired at zxid=" + normalizer.zxid(server.lastZxid())));
    }
}

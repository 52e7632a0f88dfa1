package io.quorate.console;

import io.quorate.admin.Fields;
import io.quorate.admin.Json;
import io.quorate.admin.ServerStats;
import io.quorate.transport.web.WebRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// Relays the samples of another server to a page, which merges them. Each server keeps its own last hour, so nothing
/// is asked or stored here while no page is open.
record PeerSamples(PeerWords peers) {
    private static final String WORD = "hour";

    /// The JSON of [Sampler#after] from the member `server`, or only the field `problem`.
    String answer(WebRequest request) throws HttpErrorException {
        long id = Numbers.parseLong("server", request.parameters().getOrDefault("server", ""));
        long after = Numbers.parseLong("after", request.parameters().getOrDefault("after", "-1"));
        ServerStats.Peer peer = peers.others().stream()
                .filter(one -> one.id() == id)
                .findFirst()
                .orElseThrow(() -> new HttpErrorException(404, "The ensemble has no other server " + id + "."));
        return peers.contact(peer).map(server -> ask(server, after)).orElseGet(() -> missing(PeerProblem.NO_ADDRESS));
    }

    private static String ask(PeerWords.Contacted server, long afterMillis) {
        PeerProblem problem = server.problem();
        if (problem != null) {
            return missing(problem);
        }
        byte[] argument = ByteBuffer.allocate(Long.BYTES).putLong(afterMillis).array();
        String reply = server.ask(WORD + new String(argument, StandardCharsets.ISO_8859_1));
        if (!reply.startsWith("{")) {
            return missing(PeerProblem.ofReply(reply));
        }
        try {
            boolean hasSamples =
                    Json.fields(reply.getBytes(StandardCharsets.UTF_8)).containsKey("samples");
            return hasSamples ? reply : missing(PeerProblem.NO_CONSOLE);
        } catch (IOException ignored) {
            // The reply was cut off.
            return missing(PeerProblem.NO_REPLY);
        }
    }

    private static String missing(PeerProblem problem) {
        return Json.of(new Fields().with("problem", problem.jsonName()));
    }
}

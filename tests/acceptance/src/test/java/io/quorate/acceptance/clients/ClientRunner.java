package io.quorate.acceptance.clients;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.InteractiveProcess;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Command;
import io.quorate.harness.Eventually;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Runs a client program, injects the faults that it asks for, and collects its other output.
final class ClientRunner {
    private static final String REQUEST = "ask: ";
    private static final String LOSE = "lose the server of ";
    private static final String BRING_BACK = "bring it back";
    private static final String HOLD = "hold me until there is no ";

    private final Ensemble ensemble;
    private final Path directory;

    ClientRunner(Ensemble ensemble, Path directory) {
        this.ensemble = ensemble;
        this.directory = directory;
    }

    /// Blocks until the program exits. Returns its output without the requests for faults.
    List<String> run(Command program) {
        var said = new ArrayList<String>();
        try (InteractiveProcess conversation = InteractiveProcess.with(program, directory)) {
            for (Optional<String> line = conversation.next(); line.isPresent(); line = conversation.next()) {
                if (line.get().startsWith(REQUEST)) {
                    perform(line.get().substring(REQUEST.length()), conversation);
                    conversation.send("done");
                } else {
                    said.add(line.get());
                }
            }
        }
        return said;
    }

    private void perform(String request, InteractiveProcess asking) {
        if (request.startsWith(LOSE)) {
            serverOf(request.substring(LOSE.length())).kill();
        } else if (request.equals(BRING_BACK)) {
            Ensemble _ = ensemble.start();
        } else if (request.startsWith(HOLD)) {
            suspendUntilDeleted(request.substring(HOLD.length()), asking);
        } else {
            throw new AssertionError("unknown request: " + request);
        }
    }

    void killServerOf(long session) {
        serverOf("0x" + Long.toHexString(session)).kill();
    }

    private Member serverOf(String session) {
        return Eventually.yields("a server has session " + session, () -> {
            for (Member member : ensemble.running()) {
                if (member.ask("cons").contains("sid=" + session + ",")) {
                    return Optional.of(member);
                }
            }
            return Optional.empty();
        });
    }

    private void suspendUntilDeleted(String path, InteractiveProcess asking) {
        try (StockClient observer = StockClient.connect(ensemble)) {
            Command.signal("STOP", asking.pid());
            Eventually.holds(path + " is gone", () -> observer.zk().exists(path, false) == null);
        } finally {
            Command.signal("CONT", asking.pid());
        }
    }
}

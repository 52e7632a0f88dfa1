package io.quorate.replica;

import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.TestEnsemble.Server;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The background thread that searches a server's log files and sends their txns to a learner.
final class TestLogReader {
    Consumer<Effect.SendLog> onSend = _ -> {};

    /// While this is false, no transfer completes.
    BooleanSupplier transfersComplete = () -> true;

    /// If set, no search completes.
    boolean stuckSearches;

    /// If set, a search succeeds, but sending the txns fails.
    boolean areDamaged;

    private final TestNetwork network;

    TestLogReader(TestNetwork network) {
        this.network = network;
    }

    void search(Server server, Effect.SearchLog command) {
        if (!stuckSearches) {
            postLater(server, () -> server.disk.search(command));
        }
    }

    void send(Server server, Effect.SendLog command) {
        onSend.accept(command);
        if (areDamaged) {
            postLater(server, () -> new Event.LogUnavailable(command.link(), "it is damaged"));
            return;
        }
        for (LoggedTxn txn : server.disk.history(command.from(), command.upTo())) {
            network.send(server, command.link(), new PeerMessage.Proposal(txn));
            network.send(server, command.link(), new PeerMessage.Commit(txn.zxid()));
        }
        completeTransfer(server, command.link());
    }

    private void postLater(Server server, Supplier<Event> answer) {
        int incarnation = server.incarnation;
        network.enqueue("log of " + server.id, () -> {
            if (server.incarnation == incarnation) {
                server.post(answer.get());
            }
        });
    }

    private void completeTransfer(Server server, LinkId link) {
        network.enqueue("log of " + server.id, () -> {
            if (!transfersComplete.getAsBoolean()) {
                completeTransfer(server, link);
            } else if (network.isOpen(server, link)) {
                server.post(new Event.LogSent(link));
            }
        });
    }
}

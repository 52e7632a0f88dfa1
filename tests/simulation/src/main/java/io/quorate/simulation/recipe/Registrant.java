package io.quorate.simulation.recipe;

import io.quorate.protocol.txn.Txn;
import io.quorate.recipe.Presence;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.report.InvariantViolation;
import io.quorate.tree.Znode;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Registers the instance of one process. All processes of a host use the same id.
final class Registrant {
    private final Stage stage;
    private final RecipeClient client;
    final String path;

    /// All data that the znode has had.
    private final Set<String> committed = new HashSet<>();

    private @Nullable Presence presence;
    private String data = "";
    private int registrations;
    private boolean hasWaited;
    private boolean hasLeft;

    /// A later registration whose caller has not got its result yet, and may give up.
    private @Nullable Presence tentative;

    Registrant(Stage stage, RecipeClient client, String service) {
        this.stage = stage;
        this.client = client;
        path = service + "/host" + client.host;
        stage.truth.onCommit(this::onCommit);
    }

    private void onCommit(Truth.Commit commit) {
        if (stage.truth.lastChange(path) != commit.txn().zxid().value()) {
            return;
        }
        Znode znode = commit.after().find(path);
        if (znode != null) {
            committed.add(Truth.text(znode.data()));
        } else if (!hasLeft
                && !client.isClosed()
                && client.hasHad(commit.session())
                && !(commit.txn().txn() instanceof Txn.CloseSession)) {
            throw Guarantee.R_VIEW_GAP.violation("%s has deleted %s without unregistering", client.process, path);
        }
    }

    boolean isRegistered() {
        return presence != null;
    }

    /// Also replaces the data of a registration.
    ///
    /// @param isImpatient whether the caller soon gives up, which leaves the registration as it was
    void register(boolean isImpatient) {
        if (tentative != null
                || (isImpatient && presence != null && !presence.result().isDone())) {
            return;
        }
        String next = client.process + " " + ++registrations;
        client.process.note(() -> "REGISTERS " + path + " as " + next);
        Presence begun = client.recipes.register(path, next.getBytes(StandardCharsets.UTF_8));
        if (!isImpatient) {
            presence = begun;
            data = next;
            return;
        }
        tentative = begun;
        client.process.schedule(stage.timeouts(client.process.random(), 0, 0.003), () -> {
            client.process.note(() -> "GIVES UP " + next);
            hasLeft |= presence == null;
            tentative = null;
            begun.cancel();
        });
    }

    void unregister() {
        if (presence != null && tentative == null) {
            hasLeft = true;
            client.process.note(() -> "UNREGISTERS " + path);
            var _ = presence.leave();
            presence = null;
        }
    }

    /// Whether the znode is that of this registration, in the current session.
    boolean isPresent() {
        Znode znode = stage.truth.tree().find(path);
        return presence != null
                && znode != null
                && znode.owner().equals(client.sessionId())
                && Truth.text(znode.data()).equals(data);
    }

    /// Called after each step of the process.
    void poll() {
        if (presence != null && presence.result().isDone()) {
            Application.resultOf("the registration " + data, presence.result());
            if (!committed.contains(data)) {
                throw Guarantee.R_REGISTERED.violation("'%s' is acknowledged, but %s never had it", data, path);
            }
        }
        if (tentative != null || !client.hasCaughtUpWith(path)) {
            return;
        }
        Znode znode = stage.truth.tree().find(path);
        if (presence == null) {
            if (znode != null && znode.owner().equals(client.sessionId())) {
                throw Guarantee.R_ORPHAN.violation("%s has unregistered, but %s exists", client.process, path);
            }
        } else if (presence.result().isDone() && znode != null && !client.hasHad(znode.owner())) {
            if (!hasWaited) {
                hasWaited = true;
                stage.count(Situation.REGISTRATION_WAITS_FOR_ITS_TWIN);
            }
        } else if (!presence.result().isDone() || !isPresent()) {
            throw missing();
        }
    }

    InvariantViolation missing() {
        Znode znode = stage.truth.tree().find(path);
        return Guarantee.R_REGISTERED.violation(
                "'%s' is registered in session %s, but %s %s",
                data,
                client.sessionId(),
                path,
                znode == null ? "is missing" : "has '" + Truth.text(znode.data()) + "' of session " + znode.owner());
    }
}

package io.quorate.simulation.recipe;

import io.quorate.model.EventType;
import io.quorate.tree.Change;
import io.quorate.tree.Znode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// The history of the znodes of all registered instances. The data of one is the name of its process, a blank, and a
/// number.
final class Registrations {
    static final List<String> SERVICES = List.of(Stage.CHROOT + "/services/orders", Stage.CHROOT + "/services/mail");

    private final Stage stage;

    /// The zxid at which each znode was last created after it had been missing.
    private final Map<String, Long> appeared = new HashMap<>();

    private final Set<String> registered = new HashSet<>();

    Registrations(Stage stage) {
        this.stage = stage;
        stage.truth.onCommit(this::onCommit);
    }

    boolean wasMissingAfter(String path, long zxid) {
        return stage.truth.tree().find(path) == null || appeared.getOrDefault(path, 0L) > zxid;
    }

    private void onCommit(Truth.Commit commit) {
        for (Change change : commit.changes()) {
            if (change.type() != EventType.CREATED || !SERVICES.contains(Truth.parent(change.path()))) {
                continue;
            }
            Znode before = commit.before().find(change.path());
            String data = Truth.text(
                    Objects.requireNonNull(commit.after().find(change.path())).data());
            boolean isRepeated = !registered.add(data);
            if (before == null) {
                appeared.put(change.path(), commit.txn().zxid().value());
                if (isRepeated) {
                    stage.count(Situation.REGISTRATION_CAME_BACK);
                }
            } else if (process(Truth.text(before.data())).equals(process(data))) {
                stage.count(Situation.REGISTRATION_REPLACED_ITS_FORMER_SESSION);
            } else {
                stage.count(Situation.REGISTRATION_REPLACED_ANOTHER_PROCESS);
            }
        }
    }

    private static String process(String data) {
        return data.substring(0, data.indexOf(' '));
    }
}

package io.quorate.runtime.http;

import io.quorate.model.StoredStat;
import io.quorate.protocol.snapshot.ZnodeImage;
import io.quorate.tree.Tree;
import io.quorate.tree.Znode;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;

/// Recognizes the result of a restore.
final class RestoredZnodes {
    /// The servers write these znodes themselves.
    private static final List<String> OWN = List.of("/zookeeper/config", RestoreMarker.PATH);

    private RestoredZnodes() {}

    /// Whether `current` has the znodes of `snapshot`, and no others. The ephemeral znodes of sessions that have ended
    /// may be missing: a restore ends sessions.
    static boolean areIn(Tree current, Tree snapshot) {
        long found = OWN.stream().filter(path -> current.find(path) != null).count();
        for (Iterator<ZnodeImage> images = snapshot.znodes(); images.hasNext(); ) {
            String stored = images.next().path();
            String path = stored.isEmpty() ? "/" : stored;
            Znode wanted = snapshot.find(path);
            if (wanted == null || OWN.contains(path)) {
                continue;
            }
            Znode present = current.find(path);
            boolean mayBeMissing = wanted.isEphemeral() && !current.sessions().containsKey(wanted.owner());
            if (present == null ? !mayBeMissing : !areEqual(path, present, wanted)) {
                return false;
            }
            found += present == null ? 0 : 1;
        }
        // The count includes the root twice.
        return found == current.znodeCount() - 1;
    }

    private static boolean areEqual(String path, Znode one, Znode other) {
        return Arrays.equals(one.data(), other.data())
                && one.acl().equals(other.acl())
                // The marker changes the stat of its parent.
                && (path.equals("/zookeeper")
                        || withoutPzxid(one.storedStat()).equals(withoutPzxid(other.storedStat())));
    }

    /// The end of a session changes the `pzxid` of the parents of its ephemeral znodes.
    private static StoredStat withoutPzxid(StoredStat stat) {
        return stat.with(stat.cversion(), stat.aversion(), 0);
    }
}

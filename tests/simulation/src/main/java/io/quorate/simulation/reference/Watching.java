package io.quorate.simulation.reference;

import io.quorate.model.EventType;
import io.quorate.model.ZnodePath;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// Matches changes against one connection's watches. A server has two tables: data watches and child watches. A
/// change is looked up in both, and each lookup yields at most one event, however many watches match.
final class Watching {
    private final Set<Watch> watches;
    private final List<WatchEvent> events = new ArrayList<>();

    private Watching(Collection<Watch> watches) {
        this.watches = new LinkedHashSet<>(watches);
    }

    static Notices of(Collection<Watch> watches, List<Change> changes) {
        Watching watching = new Watching(watches);
        changes.forEach(watching::hear);
        return new Notices(List.copyOf(watching.events), List.copyOf(watching.watches));
    }

    private void hear(Change change) {
        String path = change.path();
        WatchEvent ofZnode = new WatchEvent(change.type(), path, change.acl());
        boolean told = look(watch -> watch.hearsOf(path));
        if (change.type() == EventType.DELETED) {
            // A deletion also triggers child watches, but the connection gets only one event.
            told |= look(watch -> watch.hearsOfChildrenOf(path));
        }
        if (told) {
            events.add(ofZnode);
        }
        if (change.type() != EventType.DATA_CHANGED) {
            String parent = ZnodePath.parent(path);
            if (look(watch -> watch.hearsOfChildrenOf(parent))) {
                events.add(new WatchEvent(EventType.CHILDREN_CHANGED, parent, change.parentAcl()));
            }
        }
    }

    /// @return whether any watch matches; matching one-shot watches are removed
    private boolean look(Predicate<Watch> matches) {
        boolean found = watches.stream().anyMatch(matches);
        if (found) {
            watches.removeIf(watch -> watch.kind().isOneShot() && matches.test(watch));
        }
        return found;
    }
}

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
final class WatchMatcher {
    private final Set<Watch> watches;
    private final List<WatchEvent> events = new ArrayList<>();

    private WatchMatcher(Collection<Watch> watches) {
        this.watches = new LinkedHashSet<>(watches);
    }

    static WatchMatches of(Collection<Watch> watches, List<Change> changes) {
        WatchMatcher watching = new WatchMatcher(watches);
        changes.forEach(watching::match);
        return new WatchMatches(List.copyOf(watching.events), List.copyOf(watching.watches));
    }

    private void match(Change change) {
        String path = change.path();
        WatchEvent ofZnode = new WatchEvent(change.type(), path, change.acl());
        boolean fires = lookUp(watch -> watch.firesFor(path));
        if (change.type() == EventType.DELETED) {
            // A deletion also triggers child watches, but the connection gets only one event.
            fires |= lookUp(watch -> watch.firesForChildrenOf(path));
        }
        if (fires) {
            events.add(ofZnode);
        }
        if (change.type() != EventType.DATA_CHANGED) {
            String parent = ZnodePath.parent(path);
            if (lookUp(watch -> watch.firesForChildrenOf(parent))) {
                events.add(new WatchEvent(EventType.CHILDREN_CHANGED, parent, change.parentAcl()));
            }
        }
    }

    /// @return whether any watch matches; matching one-shot watches are removed
    private boolean lookUp(Predicate<Watch> matches) {
        boolean found = watches.stream().anyMatch(matches);
        if (found) {
            watches.removeIf(watch -> watch.kind().isOneShot() && matches.test(watch));
        }
        return found;
    }
}

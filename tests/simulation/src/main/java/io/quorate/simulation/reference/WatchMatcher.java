package io.quorate.simulation.reference;

import io.quorate.model.EventType;
import io.quorate.model.ZnodePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// Matches changes against one connection's watches. A server has two tables: data watches and child watches. A
/// change is looked up in both, and each lookup yields at most one event, however many watches match.
public final class WatchMatcher {
    private WatchMatcher() {}

    /// Returns the triggered events in order, before ACL checks, and removes the one-shot watches that have fired.
    public static List<WatchEvent> fire(Set<Watch> watches, List<Change> changes) {
        List<WatchEvent> events = new ArrayList<>();
        changes.forEach(change -> match(change, watches, events));
        return events;
    }

    private static void match(Change change, Set<Watch> watches, List<WatchEvent> events) {
        String path = change.path();
        WatchEvent ofZnode = new WatchEvent(change.type(), path, change.acl());
        boolean fires = lookUp(watches, watch -> watch.firesFor(path));
        if (change.type() == EventType.DELETED) {
            // A deletion also triggers child watches, but the connection gets only one event.
            fires |= lookUp(watches, watch -> watch.firesForChildrenOf(path));
        }
        if (fires) {
            events.add(ofZnode);
        }
        if (change.type() != EventType.DATA_CHANGED) {
            String parent = ZnodePath.parent(path);
            if (lookUp(watches, watch -> watch.firesForChildrenOf(parent))) {
                events.add(new WatchEvent(EventType.CHILDREN_CHANGED, parent, change.parentAcl()));
            }
        }
    }

    /// @return whether any watch matches; matching one-shot watches are removed
    private static boolean lookUp(Set<Watch> watches, Predicate<Watch> matches) {
        boolean found = watches.stream().anyMatch(matches);
        if (found) {
            watches.removeIf(watch -> watch.kind().isOneShot() && matches.test(watch));
        }
        return found;
    }
}

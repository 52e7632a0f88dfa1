package io.quorate.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.EventType;
import io.quorate.watch.Watches.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Notifications are written as `watcher:type path`, with the wire type: 1 created, 2 deleted, 3 data changed,
/// 4 children changed.
class WatchesTest {
    private static final long FIRST = 1;
    private static final long SECOND = 2;

    private final Watches watches = new Watches(1);
    private final List<String> events = new ArrayList<>();
    private final Watches.Delivery delivery =
            (watcher, type, path) -> events.add(watcher + ":" + type.code() + " " + path);

    private List<String> created(String path) {
        events.clear();
        watches.fire(EventType.CREATED, path, delivery);
        return List.copyOf(events);
    }

    private List<String> deleted(String path) {
        events.clear();
        watches.fire(EventType.DELETED, path, delivery);
        return List.copyOf(events);
    }

    private List<String> dataChanged(String path) {
        events.clear();
        watches.fire(EventType.DATA_CHANGED, path, delivery);
        return List.copyOf(events);
    }

    /// The expected events are those that ZooKeeper sends to a client with these three watches.
    @Test
    void aClientWithSeveralWatchesIsNotifiedOncePerLookup() {
        watches.add(FIRST, "/", Kind.PERSISTENT_RECURSIVE);
        watches.add(FIRST, "/w", Kind.PERSISTENT);
        watches.add(FIRST, "/", Kind.CHILD);

        assertThat(created("/w")).containsExactly("1:1 /w", "1:4 /");
        assertThat(created("/w/c")).containsExactly("1:1 /w/c", "1:4 /w");
        assertThat(dataChanged("/w/c")).containsExactly("1:3 /w/c");
        assertThat(deleted("/w/c")).containsExactly("1:2 /w/c", "1:4 /w");
        assertThat(deleted("/w")).containsExactly("1:2 /w");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            DATA,                 1:1 /p, 1:3 /p, 1:2 /p, '',       '',       ''
            CHILD,                '',     '',     1:2 /p, 1:4 /p,   '',       1:4 /p
            PERSISTENT,           1:1 /p, 1:3 /p, 1:2 /p, 1:4 /p,   '',       1:4 /p
            PERSISTENT_RECURSIVE, 1:1 /p, 1:3 /p, 1:2 /p, 1:1 /p/c, 1:3 /p/c, 1:2 /p/c
            """)
    void eachKindFiresOnItsOwnEvents(
            Kind kind,
            String onCreated,
            String onDataChanged,
            String onDeleted,
            String onChildCreated,
            String onChildDataChanged,
            String onChildDeleted) {
        watches.add(FIRST, "/p", kind);
        assertThat(String.join(",", created("/p"))).isEqualTo(onCreated);
        watches.add(FIRST, "/p", kind);
        assertThat(String.join(",", dataChanged("/p"))).isEqualTo(onDataChanged);
        watches.add(FIRST, "/p", kind);
        assertThat(String.join(",", deleted("/p"))).isEqualTo(onDeleted);
        watches.add(FIRST, "/p", kind);
        assertThat(String.join(",", created("/p/c"))).isEqualTo(onChildCreated);
        watches.add(FIRST, "/p", kind);
        assertThat(String.join(",", dataChanged("/p/c"))).isEqualTo(onChildDataChanged);
        watches.add(FIRST, "/p", kind);
        assertThat(String.join(",", deleted("/p/c"))).isEqualTo(onChildDeleted);
    }

    @ParameterizedTest
    @CsvSource({"DATA,true", "CHILD,true", "PERSISTENT,false", "PERSISTENT_RECURSIVE,false"})
    void onlyOneShotWatchesAreRemovedWhenFired(Kind kind, boolean oneShot) {
        watches.add(FIRST, "/p", kind);

        assertThat(deleted("/p")).containsExactly("1:2 /p");
        assertThat(deleted("/p")).hasSize(oneShot ? 0 : 1);
        assertThat(watches.count() == 0).isEqualTo(oneShot);
    }

    @Test
    void dataAndChildWatchesReportADeletionOnce() {
        watches.add(FIRST, "/p", Kind.DATA);
        watches.add(FIRST, "/p", Kind.CHILD);
        watches.add(SECOND, "/p", Kind.CHILD);

        assertThat(deleted("/p")).containsExactly("1:2 /p", "2:2 /p");
        assertThat(watches.count()).isZero();
    }

    @Test
    void recursiveAndChildWatchesReportADeletionOnce() {
        watches.add(FIRST, "/", Kind.PERSISTENT_RECURSIVE);
        watches.add(FIRST, "/p", Kind.CHILD);

        assertThat(deleted("/p")).containsExactly("1:2 /p");
        assertThat(watches.has(FIRST, "/p", 1)).isFalse();
    }

    @Test
    void aRecursiveWatchGetsNoChildrenChangedEvents() {
        watches.add(FIRST, "/", Kind.PERSISTENT_RECURSIVE);

        assertThat(created("/a/b/c")).containsExactly("1:1 /a/b/c");
    }

    @Test
    void aStringPrefixIsNotAnAncestor() {
        watches.add(FIRST, "/a", Kind.PERSISTENT_RECURSIVE);

        assertThat(created("/ab")).isEmpty();
        assertThat(created("/a/b")).hasSize(1);
    }

    @Test
    void watchersAreNotifiedByPathThenAncestorsInConnectionOrder() {
        watches.add(5, "/", Kind.PERSISTENT_RECURSIVE);
        watches.add(9, "/a", Kind.PERSISTENT_RECURSIVE);
        watches.add(4, "/a/b", Kind.DATA);
        watches.add(3, "/a/b", Kind.PERSISTENT);
        watches.add(8, "/a/b", Kind.DATA);

        assertThat(dataChanged("/a/b")).containsExactly("3:3 /a/b", "4:3 /a/b", "8:3 /a/b", "9:3 /a/b", "5:3 /a/b");
    }

    @Test
    void settingAWatchTwiceIsOneWatch() {
        watches.add(FIRST, "/p", Kind.DATA);
        watches.add(FIRST, "/p", Kind.DATA);

        assertThat(watches.count()).isEqualTo(1);
        assertThat(dataChanged("/p")).hasSize(1);
        assertThat(dataChanged("/p")).isEmpty();
    }

    @Test
    void aPersistentWatchCountsInBothTables() {
        watches.add(FIRST, "/p", Kind.PERSISTENT);
        watches.add(FIRST, "/p", Kind.DATA);
        watches.add(FIRST, "/p", Kind.PERSISTENT_RECURSIVE);

        assertThat(watches.count()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            1, CHILD
            2, DATA
            4, PERSISTENT
            5, PERSISTENT_RECURSIVE
            """)
    void aSelectorMatchesOnlyItsOwnKind(int selector, Kind kind) {
        for (Kind each : Kind.values()) {
            watches.add(FIRST, "/p", each);
        }
        assertThat(watches.has(FIRST, "/p", selector)).isTrue();
        assertThat(watches.remove(FIRST, "/p", selector)).isTrue();

        assertThat(watches.has(FIRST, "/p", selector)).isFalse();
        assertThat(watches.remove(FIRST, "/p", selector)).isFalse();
        for (Kind other : Kind.values()) {
            int otherSelector = switch (other) {
                case CHILD -> 1;
                case DATA -> 2;
                case PERSISTENT -> 4;
                case PERSISTENT_RECURSIVE -> 5;
            };
            assertThat(watches.has(FIRST, "/p", otherSelector)).isEqualTo(other != kind);
        }
    }

    @Test
    void anySelectsEverything() {
        for (Kind each : Kind.values()) {
            watches.add(FIRST, "/p", each);
        }
        assertThat(watches.remove(FIRST, "/p", 3)).isTrue();
        assertThat(watches.has(FIRST, "/p", 3)).isFalse();
        assertThat(watches.count()).isZero();
        assertThat(watches.pathCount()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 6})
    void otherSelectorsAreInvalid(int selector) {
        assertThat(Watches.isValidSelector(selector)).isFalse();
    }

    @Test
    void aRemovedWatcherGetsNoEvents() {
        watches.add(FIRST, "/p", Kind.DATA);
        watches.add(SECOND, "/p", Kind.DATA);
        watches.add(FIRST, "/", Kind.PERSISTENT_RECURSIVE);
        watches.removeWatcher(FIRST);

        assertThat(watches.count()).isEqualTo(1);
        assertThat(watches.watcherCount()).isEqualTo(1);
        assertThat(dataChanged("/p")).containsExactly("2:3 /p");
    }

    @Test
    void aWatcherCountsWhileItHasAWatch() {
        watches.add(FIRST, "/a", Kind.DATA);
        watches.add(FIRST, "/b", Kind.CHILD);
        watches.add(SECOND, "/b", Kind.PERSISTENT);
        assertThat(watches.watcherCount()).isEqualTo(2);

        dataChanged("/a");
        assertThat(watches.watcherCount()).isEqualTo(2);
        watches.remove(FIRST, "/b", 3);
        assertThat(watches.watcherCount()).isEqualTo(1);
        watches.removeWatcher(FIRST);
        assertThat(watches.watcherCount()).isEqualTo(1);
        watches.removeWatcher(SECOND);
        assertThat(watches.watcherCount()).isZero();
    }

    @Test
    void watchesCanBeListed() {
        watches.add(FIRST, "/p", Kind.DATA);
        watches.add(SECOND, "/p", Kind.CHILD);
        watches.add(SECOND, "/q", Kind.DATA);

        Map<String, TreeSet<Long>> byPath = new HashMap<>();
        watches.forEach((watcher, path) ->
                byPath.computeIfAbsent(path, _ -> new TreeSet<>()).add(watcher));
        assertThat(byPath).containsOnlyKeys("/p", "/q");
        assertThat(byPath.get("/p")).containsExactly(FIRST, SECOND);
        assertThat(byPath.get("/q")).containsExactly(SECOND);
    }

    /// Enough paths to make the hash table grow and to cause many collisions.
    @Test
    void thousandsOfPathsAreAddedAndRemoved() {
        Random random = new Random(1);
        Map<String, TreeSet<Long>> expected = new HashMap<>();
        for (int step = 0; step < 50_000; step++) {
            String path = "/" + "long-".repeat(random.nextInt(4)) + random.nextInt(4000);
            long watcher = random.nextInt(20);
            if (random.nextInt(5000) == 0) {
                watches.removeWatcher(watcher);
                expected.values().forEach(watchers -> watchers.remove(watcher));
            } else if (random.nextInt(3) > 0) {
                watches.add(watcher, path, Kind.PERSISTENT);
                expected.computeIfAbsent(path, _ -> new TreeSet<>()).add(watcher);
            } else {
                assertThat(watches.remove(watcher, path, 3))
                        .isEqualTo(expected.getOrDefault(path, new TreeSet<>()).remove(watcher));
            }
        }
        expected.values().removeIf(TreeSet::isEmpty);

        Map<String, TreeSet<Long>> actual = new HashMap<>();
        watches.forEach((watcher, path) ->
                actual.computeIfAbsent(path, _ -> new TreeSet<>()).add(watcher));
        assertThat(actual).isEqualTo(expected);
        assertThat(watches.pathCount()).isEqualTo(expected.size());
    }
}

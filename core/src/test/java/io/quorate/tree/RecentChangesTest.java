package io.quorate.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.EventType;
import io.quorate.model.Identity;
import io.quorate.model.Zxid;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecentChangesTest {
    private final RecentChanges recent = new RecentChanges(100_000, new Zxid(10));

    @Test
    void returnsChangesAfterAZxidOldestFirst() {
        recent.add(new Zxid(11), List.of(change("/a"), change("/b")));
        recent.add(new Zxid(12), List.of());
        recent.add(new Zxid(14), List.of(change("/c")));

        assertThat(recent.after(10)).containsExactly(change("/a"), change("/b"), change("/c"));
        assertThat(recent.after(11)).containsExactly(change("/c"));
        assertThat(recent.after(14)).isEmpty();
    }

    @Test
    void coversAllChangesSinceItsStart() {
        recent.add(new Zxid(11), List.of(change("/a")));

        assertThat(recent.hasAllAfter(9)).isFalse();
        assertThat(recent.hasAllAfter(10)).isTrue();
    }

    @Test
    void theOldestChangesAreEvictedAtTheLimit() {
        for (int zxid = 11; zxid <= 10_000; zxid++) {
            recent.add(new Zxid(zxid), List.of(change("/a" + zxid)));
        }
        int kept = recent.after(0).size();

        assertThat(kept).isBetween(1000, 10_000);
        assertThat(recent.hasAllAfter(10_000 - kept)).isTrue();
        assertThat(recent.hasAllAfter(10_000 - kept - 1)).isFalse();
        assertThat(recent.after(10_000 - kept))
                .extracting(Change::path)
                .containsExactlyElementsOf(IntStream.rangeClosed(10_001 - kept, 10_000)
                        .mapToObj(zxid -> "/a" + zxid)
                        .toList());
    }

    @Test
    void oneTxnThatIsTooLargeIsNotKept() {
        recent.add(new Zxid(11), List.of(change("/" + "a".repeat(100_000))));

        assertThat(recent.after(10)).isEmpty();
        assertThat(recent.hasAllAfter(10)).isFalse();
        assertThat(recent.hasAllAfter(11)).isTrue();
    }

    @Test
    void theAclsThatChangesKeepInMemoryCount() {
        for (int zxid = 11; zxid <= 100; zxid++) {
            List<Acl> acl = List.of(new Acl(Acl.ALL, new Identity("digest", zxid + "x".repeat(10_000))));
            recent.add(new Zxid(zxid), List.of(new Change(EventType.DELETED, "/a", acl, Acl.OPEN)));
        }

        assertThat(recent.after(0)).hasSizeBetween(1, 10);
    }

    @Test
    void resetClearsTheHistory() {
        recent.add(new Zxid(11), List.of(change("/a")));
        recent.reset(new Zxid(5));

        assertThat(recent.after(0)).isEmpty();
        assertThat(recent.hasAllAfter(4)).isFalse();
        assertThat(recent.hasAllAfter(5)).isTrue();
    }

    private static Change change(String path) {
        return new Change(EventType.CREATED, path, Acl.OPEN, Acl.OPEN);
    }
}

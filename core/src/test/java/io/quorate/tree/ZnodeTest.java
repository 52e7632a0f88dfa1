package io.quorate.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.SessionId;
import io.quorate.model.StoredStat;
import io.quorate.protocol.txn.Txn;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A znode must return the values that were packed into it.
class ZnodeTest {
    private static Znode packed(String path, byte[] data, StoredStat stat) {
        return Znode.at(path, new ZnodeContent(data, Acl.OPEN, stat));
    }

    private static Znode owned(long owner) {
        return packed("/a", new byte[0], new StoredStat(1, 1, 1, 1, 0, 0, 0, owner, 1));
    }

    @Test
    void anyStatRoundTrips() {
        Random random = new Random(1);
        for (int i = 0; i < 5000; i++) {
            StoredStat stat = anyStat(random);
            byte[] data = new byte[random.nextInt(50)];
            random.nextBytes(data);
            Znode znode = packed("/x/name", data, stat);
            assertThat(znode.storedStat()).isEqualTo(stat);
            assertThat(znode.name()).hasToString("name");
            assertThat(znode.data()).isEqualTo(data);
            assertThat(znode.childHistory()).isEqualTo(new ChildHistory(stat.cversion(), stat.pzxid()));
        }
    }

    private static StoredStat anyStat(Random random) {
        long[] longs = {0, 1, -1, 77, Long.MIN_VALUE, Long.MAX_VALUE, 0x1_0000_0001L};
        int[] ints = {0, 0, 1, -1, Integer.MIN_VALUE, Integer.MAX_VALUE};
        return new StoredStat(
                longs[random.nextInt(longs.length)],
                longs[random.nextInt(longs.length)],
                longs[random.nextInt(longs.length)],
                longs[random.nextInt(longs.length)],
                ints[random.nextInt(ints.length)],
                ints[random.nextInt(ints.length)],
                ints[random.nextInt(ints.length)],
                longs[random.nextInt(longs.length)],
                longs[random.nextInt(longs.length)]);
    }

    @Test
    void setDataFastPathMatchesAFullRebuild() {
        Random random = new Random(3);
        ZnodeDigest digest = new ZnodeDigest();
        for (int i = 0; i < 2000; i++) {
            String path = "/x/" + "n".repeat(1 + i % 200);
            byte[] data = i % 7 == 0 ? null : new byte[random.nextInt(1500)];
            StoredStat old = anyStat(random);
            StoredStat other = anyStat(random);
            long mzxid = i % 3 == 0 ? old.czxid() : other.mzxid();
            long mtime = i % 5 == 0 ? old.ctime() : other.mtime();
            StoredStat stat = new StoredStat(
                    old.czxid(),
                    mzxid,
                    old.ctime(),
                    mtime,
                    other.version(),
                    old.cversion(),
                    old.aversion(),
                    old.ephemeralOwner(),
                    old.pzxid());
            Znode changed = packed(path, new byte[random.nextInt(1500)], old)
                    .modified(data, mzxid, mtime, other.version())
                    .digested(digest, path.getBytes(StandardCharsets.UTF_8), path.length());
            Znode made = Znode.at(path, new ZnodeContent(data, Acl.OPEN, stat));
            assertThat(Znode.recordOf(changed)).isEqualTo(Znode.recordOf(made));
            assertThat(changed.data()).isEqualTo(data);
        }
    }

    /// This update has a fast path, which must give the same result as building the znode anew.
    @Test
    void childUpdateFastPathMatchesAFullRebuild() {
        Random random = new Random(2);
        for (int i = 0; i < 5000; i++) {
            String path = i % 10 == 0 ? "/zookeeper/quota" : "/x/name" + i;
            byte[] data = i % 7 == 0 ? null : new byte[random.nextInt(1500)];
            StoredStat other = anyStat(random);
            ChildHistory history = new ChildHistory(other.cversion(), other.pzxid());
            ZnodeContent content = new ZnodeContent(data, Acl.OPEN, anyStat(random));
            Znode changed = Znode.at(path, content).withChildren(Children.EMPTY, history, i % 10 == 0);
            Znode made = Znode.at(path, content.withChildHistory(history));
            assertThat(changed.storedStat()).isEqualTo(made.storedStat());
            assertThat(changed.digest()).isEqualTo(made.digest());
            assertThat(changed.data()).isEqualTo(made.data());
            assertThat(changed.nameString()).isEqualTo(made.nameString());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 1023, 1024, 1025, 1_000_000})
    void dataOfAnyLengthRoundTrips(int length) {
        byte[] data = new byte[length];
        new Random(length).nextBytes(data);
        Znode znode = packed("/a", data, StoredStat.ZERO);
        assertThat(znode.data()).isEqualTo(data);
        assertThat(znode.dataLength()).isEqualTo(length);
        Znode changed = znode.withContent(znode.content().withAversion(3));
        assertThat(changed.data()).isEqualTo(data);
    }

    /// The common case: no children, small data and the open ACL.
    @Test
    void aSimpleZnodePacksToAByteArray() {
        Znode plain = packed("/a/b", new byte[] {1, 2}, new StoredStat(1, 2, 3, 4, 5, 6, 7, 8, 9));
        assertThat(plain.packed()).isInstanceOf(byte[].class);
        Znode again = Znode.unpacked(plain.packed());
        assertThat(again.content().stat()).isEqualTo(plain.storedStat());
        assertThat(again.data()).containsExactly(1, 2);
        assertThat(again.storedAcl()).isEqualTo(Acl.OPEN);
        assertThat(again.childCount()).isZero();

        Znode parent = plain.withChildren(Children.EMPTY.with(plain));
        Znode large = packed("/a", new byte[2000], StoredStat.ZERO);
        Znode guarded = Znode.at("/a", new ZnodeContent(null, Acl.READ_ONLY, StoredStat.ZERO));
        Znode system = Znode.at("/a", new ZnodeContent(null, null, StoredStat.ZERO));
        assertThat(List.of(parent, large, guarded, system)).allSatisfy(znode -> {
            assertThat(znode.packed()).isSameAs(znode);
            assertThat(Znode.unpacked(znode)).isSameAs(znode);
        });
    }

    @Test
    void nullDataDiffersFromEmptyData() {
        Znode none = Znode.at("/a", new ZnodeContent(null, null, StoredStat.ZERO));
        assertThat(none.data()).isNull();
        assertThat(none.dataLength()).isZero();
        assertThat(none.withContent(none.content().withAversion(3)).data()).isNull();
        assertThat(packed("/a", new byte[0], StoredStat.ZERO).data()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 127, 128, 129, 16_383, 16_384, 300_000})
    void namesOfAnyLengthRoundTrip(int length) {
        String name = "n".repeat(length);
        Znode znode = packed("/a/" + name, new byte[] {1, 2}, StoredStat.ZERO);
        assertThat(znode.name()).hasToString(name);
        assertThat(znode.data()).containsExactly(1, 2);
    }

    @Test
    void theNameIsTheLastPathComponent() {
        assertThat(packed("/a/水", new byte[0], StoredStat.ZERO).name()).hasToString("水");
        assertThat(packed("", new byte[0], StoredStat.ZERO).name()).hasToString("");
    }

    @Test
    void ephemeralOwnerDeterminesTheZnodeType() {
        assertThat(owned(0).isEphemeral()).isFalse();
        assertThat(owned(0x1234).isEphemeral()).isTrue();
        assertThat(owned(0x1234).owner()).isEqualTo(new SessionId(0x1234));
        assertThat(owned(Txn.CONTAINER_OWNER).isContainer()).isTrue();
        assertThat(owned(Txn.CONTAINER_OWNER).isEphemeral()).isFalse();
        assertThat(owned(Txn.ttlOwner((1L << 40) - 1)).ttlMillis()).isEqualTo((1L << 40) - 1);
        assertThat(owned(Txn.ttlOwner(1)).isEphemeral()).isFalse();
        assertThat(owned(Txn.ttlOwner(1)).owner()).isEqualTo(SessionId.NONE);
        assertThat(owned(0x1234).ttlMillis()).isZero();
    }

    @Test
    void childrenAreFoundByName() {
        Znode parent = packed("/p", new byte[0], StoredStat.ZERO)
                .withChildren(Children.EMPTY.with(packed("/p/a", new byte[0], StoredStat.ZERO)));
        assertThat(parent.child("a")).isNotNull();
        assertThat(parent.child("b")).isNull();
        assertThat(Objects.requireNonNull(parent.child("a")).name()).isEqualByComparingTo(ZnodeName.of("a"));
        assertThat(parent.childNameList()).containsExactly("a");
        assertThat(parent.childCount()).isEqualTo(1);
    }
}

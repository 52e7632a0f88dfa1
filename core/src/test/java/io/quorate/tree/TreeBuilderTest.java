package io.quorate.tree;

import static io.quorate.protocol.Bytes.assertMalformed;
import static io.quorate.tree.Trees.images;
import static io.quorate.tree.Trees.load;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.StoredStat;
import io.quorate.model.Zxid;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.snapshot.SnapshotDecoder;
import io.quorate.protocol.snapshot.SnapshotEncoder;
import io.quorate.protocol.snapshot.SnapshotEncoder.Sections;
import io.quorate.protocol.snapshot.ZnodeImage;
import io.quorate.protocol.txn.DigestAt;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnDigest;
import io.quorate.protocol.txn.TxnHeader;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.apache.zookeeper.server.EphemeralType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A loaded snapshot must equal the tree that was written, for any order with parents before children.
class TreeBuilderTest {
    private final TreeBuilder builder = new TreeBuilder();

    private void add(String... paths) {
        Arrays.stream(paths).forEach(path -> builder.znode(image(path)));
    }

    private static ZnodeImage image(String path) {
        return new ZnodeImage(path, new byte[] {1}, Acl.OPEN, StoredStat.ZERO);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void loadsTheZnodesOfATree(long seed) {
        Tree tree = History.of(seed, 400).end();
        History.assertSameTree(load(tree, images(tree)), tree);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void loadsParentsBeforeChildrenInAnyOrder(long seed) {
        Tree tree = History.of(seed, 400).end();
        List<ZnodeImage> images = images(tree);
        Collections.shuffle(images, new Random(seed));
        images.sort(Comparator.comparingInt(image -> image.path().length()));
        History.assertSameTree(load(tree, images), tree);
    }

    /// Loading computes digests from encoded bytes, so this also checks that code against the digests from
    /// txns.
    private void assertFileRoundTrip(Tree tree) {
        SnapshotDecoder decoder = SnapshotDecoder.forFile(builder, JuteReader.MAX_BUFFER_BYTES);
        SnapshotEncoder.forFile(tree, Sections.ALL).forEachRemaining(chunk -> {
            byte[] once = chunk.clone();
            assertThat(decoder.feed(once, 0, once.length)).isEqualTo(once.length);
            Arrays.fill(once, (byte) -1);
        });
        assertThat(decoder.isComplete()).isTrue();
        History.assertSameTree(builder.build(tree.zxid()), tree);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void loadsAnEncodedSnapshotFile(long seed) {
        assertFileRoundTrip(History.of(seed, 400).end());
    }

    @Test
    void loadsAnyNameAndAnyDataFromAFile() {
        Tree tree = Tree.initial();
        List<String> paths =
                List.of("/a", "/\u00e4\u4f60", "/\u00e4\u4f60/\ud83d\ude00", "/b", "/" + "long".repeat(500), "/c");
        byte[][] data = {null, new byte[0], new byte[1024], new byte[1025], new byte[100_000], {1, 2, 3}};
        for (int i = 0; i < paths.size(); i++) {
            Txn create = new Txn.Create(OpCode.CREATE, paths.get(i), data[i], Acl.OPEN, false, 1, 0);
            tree = tree.apply(new TxnHeader(new SessionId(1), i, new Zxid(i + 1), 1000 + i), create)
                    .tree();
        }
        assertThat(tree.znodeCount()).isEqualTo(Tree.initial().znodeCount() + paths.size());
        assertFileRoundTrip(tree);
    }

    @Test
    void loadsWideTrees() {
        add("");
        for (int i = 0; i < 20_000; i++) {
            builder.znode(image("/n" + Integer.reverse(i)));
        }
        Tree tree = builder.build(new Zxid(5));
        assertThat(tree.znodeCount()).isEqualTo(20_002);
        assertThat(images(tree)).hasSize(20_001);
        assertThat(tree.find("/n" + Integer.reverse(777))).isNotNull();
    }

    @Test
    void loadsAndWalksDeepTrees() {
        add("");
        StringBuilder path = new StringBuilder();
        for (int i = 0; i < 5000; i++) {
            builder.znode(image(path.append("/d").toString()));
        }
        Tree tree = builder.build(new Zxid(5));
        assertThat(tree.find(path.toString())).isNotNull();
        assertThat(images(tree)).hasSize(5001);
        assertThat(images(tree).getLast().path()).isEqualTo(path.toString());
    }

    @Test
    void keepsTheDigestRecordedInTheSnapshot() {
        assertThat(builder.recordedDigest()).isNull();
        TxnDigest digest = new TxnDigest(2, 77);
        builder.digest(new Zxid(9), digest);
        assertThat(builder.recordedDigest()).isEqualTo(new DigestAt(new Zxid(9), digest));
    }

    @Test
    void pastDigestsStartAfterTheFuzzyRange() {
        add("");
        builder.digest(new Zxid(200), new TxnDigest(2, 77));
        Tree tree = builder.build(new Zxid(100));
        for (int i = 101; i <= 200_000; i++) {
            tree = tree.apply(new TxnHeader(new SessionId(1), i, new Zxid(i), i), new Txn.CreateSession(i))
                    .tree();
            if (i == 300) {
                assertThat(tree.pastDigests().list()).containsExactly(new DigestAt(new Zxid(256), tree.digest()));
            }
        }
        assertThat(tree.pastDigests().list()).hasSize(1024);
        assertThat(tree.pastDigests().list().getLast().zxid()).isEqualTo(new Zxid(199_936));
        assertThat(tree.withoutPastDigests().pastDigests().list()).isEmpty();
    }

    @Test
    void usesTheGivenZxid() {
        add("");
        builder.session(new SessionId(3), 4000);
        Tree tree = builder.build(new Zxid(12));
        assertThat(tree.zxid()).isEqualTo(new Zxid(12));
        assertThat(tree.sessions().get(new SessionId(3))).isEqualTo(4000);
    }

    @Test
    void refusesAChildBeforeItsParent() {
        add("", "/a");
        assertMalformed(() -> add("/a/b/c")).hasMessage("snapshot: the znode /a/b/c comes before its parent");
    }

    @Test
    void refusesASnapshotThatDoesNotBeginWithTheRoot() {
        assertMalformed(() -> add("/a")).hasMessage("snapshot: the first znode is /a; expected the root");
        assertMalformed(() -> builder.build(Zxid.ZERO));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "/", "/a/", "a/b", "//b", "/a//b"})
    void rejectsMalformedPaths(String path) {
        add("", "/a");
        assertMalformed(() -> add(path));
    }

    @Test
    void rejectsADuplicateZnode() {
        add("", "/a", "/b", "/a");
        assertMalformed(() -> builder.build(Zxid.ZERO))
                .hasMessage("snapshot: the znode /a occurs twice; expected once");
    }

    private static ZnodeImage owned(String path, long owner) {
        return new ZnodeImage(path, null, Acl.OPEN, new StoredStat(1, 1, 1, 1, 0, 0, 0, owner, 1));
    }

    private Tree owned(TreeBuilder by) {
        by.session(new SessionId(0xFF00_0000_0000_0007L), 1000);
        by.znode(image(""));
        by.znode(owned("/container", Long.MIN_VALUE));
        by.znode(owned("/ephemeral", 0x1234));
        by.znode(owned("/of-server-255", 0xFF00_0000_0000_0007L));
        by.znode(owned("/old-ttl", 0x8000_0000_0000_0005L));
        by.znode(owned("/ttl", 0xFF00_0000_0000_0009L));
        return by.build(new Zxid(1));
    }

    @Test
    void sessionsInASnapshotAreNotMistakenForTtls() {
        Tree tree = owned(builder);
        assertThat(tree.ttls().keyList()).containsExactly("/ttl");
        assertThat(tree.containers().keyList()).containsExactly("/container");
        assertThat(tree.ephemeralsOf(new SessionId(0xFF00_0000_0000_0007L)).keyList())
                .containsExactly("/of-server-255");
        assertThat(tree.ephemeralsOf(new SessionId(0x8000_0000_0000_0005L)).keyList())
                .containsExactly("/old-ttl");
    }

    @Test
    void version353TtlsAreRecognizedIfEnabled() {
        Tree tree = owned(new TreeBuilder(TtlForms.MARKED_OR_NEGATIVE));
        assertThat(tree.ttls().keyList()).containsExactly("/old-ttl", "/ttl");
        Znode old = Objects.requireNonNull(tree.find("/old-ttl"));
        assertThat(old.ttlMillis()).isEqualTo(5);
        assertThat(old.stat().ephemeralOwner()).isZero();
        assertThat(old.storedStat().ephemeralOwner()).isEqualTo(0x8000_0000_0000_0005L);
        Znode changed = old.withContent(old.content().withData(new byte[] {1}));
        assertThat(changed.isTtl()).isTrue();
        assertThat(changed.ttlMillis()).isEqualTo(5);
    }

    @ParameterizedTest
    @ValueSource(
            longs = {
                0,
                1,
                0x7FFF_FFFF_FFFF_FFFFL,
                Long.MIN_VALUE,
                0x8000_0000_0000_0001L,
                0x8000_00FF_FFFF_FFFFL,
                0x8123_4567_89AB_CDEFL,
                0xFF00_0000_0000_0001L,
                0xFF00_00FF_FFFF_FFFFL,
                -1
            })
    void ownerTypesMatchZooKeepers353Emulation(long owner) {
        System.setProperty("zookeeper.extendedTypesEnabled", "true");
        System.setProperty("zookeeper.emulate353TTLNodes", "true");
        try {
            OwnerType ours = OwnerType.of(owner, TtlForms.MARKED_OR_NEGATIVE, OrderedMap.empty());
            EphemeralType theirs = EphemeralType.get(owner);
            assertThat(ours)
                    .isEqualTo(
                            switch (theirs) {
                                case VOID -> OwnerType.NONE;
                                case NORMAL -> OwnerType.SESSION;
                                case CONTAINER -> OwnerType.CONTAINER;
                                case TTL -> OwnerType.TTL;
                            });
            if (theirs == EphemeralType.TTL) {
                assertThat(OwnerType.ttlMillis(owner)).isEqualTo(theirs.getValue(owner));
            }
        } finally {
            System.clearProperty("zookeeper.extendedTypesEnabled");
            System.clearProperty("zookeeper.emulate353TTLNodes");
        }
    }
}

package io.quorate.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.StoredStat;
import io.quorate.model.Zxid;
import io.quorate.protocol.Bytes;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares {@link Children} with a `java.util.TreeMap` under random changes. Valid names have no surrogates,
/// so byte order and character order are the same.
class ChildrenTest {
    private static final String LETTERS = "ab-0129zäß水€";

    private Children children = Children.EMPTY;
    private final TreeMap<String, Znode> expected = new TreeMap<>();

    /// Znodes with an even version get the open ACL, so that they can be packed.
    private static Znode znode(String name, int version) {
        StoredStat stat = new StoredStat(1, 1, 1, 1, version, 0, 0, 0, 1);
        return Znode.at("/some/" + name, new ZnodeContent(null, version % 2 == 0 ? Acl.OPEN : null, stat));
    }

    /// Returns an object whose identity survives storing the znode in {@link Children} and reading it back.
    private static @Nullable Object identity(@Nullable Znode znode) {
        return znode == null ? null : znode.packed();
    }

    private static String name(Random random, int longest) {
        StringBuilder name = new StringBuilder();
        for (int i = random.nextInt(longest); i >= 0; i--) {
            name.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
        }
        return name.toString();
    }

    private void put(Znode znode) {
        children = children.with(znode);
        expected.put(znode.name().toString(), znode);
    }

    private void checkAll() {
        List<Znode> all = new ArrayList<>();
        children.forEach(all::add);
        assertThat(all)
                .usingElementComparator((a, b) -> identity(a) == identity(b) ? 0 : 1)
                .isEqualTo(new ArrayList<>(expected.values()));
        assertThat(children.size()).isEqualTo(expected.size());
        expected.forEach((name, znode) ->
                assertThat(identity(children.get(ZnodeName.of(name)))).isSameAs(identity(znode)));
        BTreeShape.check(children);
    }

    /// The pre-encoded names must give the same reply as a list of strings.
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 500, 20_000})
    void encodedNamesMatchAListOfStrings(int count) {
        Random random = new Random(count);
        while (expected.size() < count) {
            put(znode(name(random, 12), 0));
        }
        List<String> strings = List.copyOf(expected.keySet());

        assertThat(encoded(children.names())).isEqualTo(encoded(strings));
        assertThat(children.names()).isEqualTo(strings);
        assertThat(children.names()).hasSameHashCodeAs(strings);
    }

    private static byte[] encoded(List<String> names) {
        return Bytes.frame(new ServerMessage.Reply(1, Zxid.ZERO, ErrorCode.OK, new Response.Names(names)));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 40})
    void equalATreeMap(int longest) {
        Random random = new Random(longest);
        for (int step = 0; step < 6000; step++) {
            String name = name(random, longest);
            if (random.nextInt(100) < (step < 3000 ? 80 : 30)) {
                put(znode(name, step));
            } else {
                children = children.without(ZnodeName.of(name));
                expected.remove(name);
            }
            assertThat(identity(children.get(ZnodeName.of(name)))).isSameAs(identity(expected.get(name)));
            if (step % 100 == 0) {
                checkAll();
            }
        }
        checkAll();
        expected.keySet().forEach(name -> children = children.without(ZnodeName.of(name)));
        assertThat(children).isSameAs(Children.EMPTY);
    }

    /// The names of sequential znodes, queues and hosts share a prefix, which may be longer than the index
    /// stores.
    @ParameterizedTest
    @ValueSource(strings = {"", "n-", "lock-of-somebody-", "host-", "host-0000", "äöü"})
    void namesWithACommonPrefixAreFound(String start) {
        String common = start.repeat(start.equals("lock-of-somebody-") ? 10 : 1);
        Random random = new Random(start.length());
        for (int step = 0; step < 3000; step++) {
            String name = common + "%05d".formatted(random.nextInt(3000));
            if (random.nextInt(3) > 0) {
                put(znode(name, step));
            } else {
                children = children.without(ZnodeName.of(name));
                expected.remove(name);
            }
            assertThat(children.get(ZnodeName.of(name.substring(0, name.length() - 1))))
                    .isNull();
            assertThat(children.get(ZnodeName.of(name + "0"))).isNull();
            if (step % 300 == 0) {
                checkAll();
            }
        }
        put(znode("a", 1));
        put(znode("z", 1));
        checkAll();
        assertThat(children.get(ZnodeName.of(common + "x"))).isNull();
        assertThat(children.get(ZnodeName.of(common.isEmpty() ? "!" : common.substring(1))))
                .isNull();
    }

    @Test
    void areLoadedInBulk() {
        for (int i = 0; i < 3000; i++) {
            Znode znode = znode("n" + Integer.reverse(i), i);
            expected.put(znode.name().toString(), znode);
        }
        children = Children.ofSortedPacked(
                expected.values().stream().map(Znode::packed).toList());
        checkAll();
        put(znode("m", 1));
        put(znode("o", 1));
        checkAll();
    }

    @Test
    void exhaustedIteratorThrows() {
        Iterator<Znode> none = Children.EMPTY.iterator();
        assertThat(none.hasNext()).isFalse();
        assertThatThrownBy(none::next).isInstanceOf(NoSuchElementException.class);
    }
}

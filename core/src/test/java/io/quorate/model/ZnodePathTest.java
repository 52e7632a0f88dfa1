package io.quorate.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.zookeeper.common.PathUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import org.junit.jupiter.params.provider.ValueSource;

class ZnodePathTest {
    @ParameterizedTest
    @ValueSource(strings = {"/", "/a", "/a/b", "/a/.b", "/a/b.", "/...", "/a/..b", "/ ", "/\u00A0", "/中文", "/\uFFEF"})
    void acceptsWhatZooKeeperAccepts(String path) {
        PathUtils.validatePath(path);
        assertThat(ZnodePath.isValid(path)).isTrue();
    }

    @ParameterizedTest
    @NullAndEmptySource
    @ValueSource(strings = {"a", "/a/", "//", "/a//b", "/.", "/a/../b", "/a/..", "/a\u0000b"})
    void rejectsWhatZooKeeperRejects(String path) {
        assertThat(isValidForZooKeeper(path)).isFalse();
        assertThat(ZnodePath.isValid(path)).isFalse();
    }

    /// Every UTF-16 code unit, compared with ZooKeeper's own check.
    @Test
    void agreesWithZooKeeperOnEveryCharacter() {
        for (int c = 0; c <= Character.MAX_VALUE; c++) {
            String path = "/x" + (char) c + "y";
            assertThat(ZnodePath.isValid(path)).as("U+%04X", c).isEqualTo(isValidForZooKeeper(path));
        }
    }

    private static boolean isValidForZooKeeper(String path) {
        try {
            PathUtils.validatePath(path);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            /a/b/c, /a/b, c
            /a,     /,    a
            /,      /,    ''
            """)
    void hasAParentAndAName(String path, String parent, String name) {
        assertThat(ZnodePath.parent(path)).isEqualTo(parent);
        assertThat(ZnodePath.name(path)).isEqualTo(name);
    }

    @Test
    void joinsAParentAndAName() {
        assertThat(ZnodePath.child("/", "a")).isEqualTo("/a");
        assertThat(ZnodePath.child("/a", "b")).isEqualTo("/a/b");
    }
}

package io.quorate.tree;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class BoundedTreeBuilderTest {
    private final Tree sent = History.of(1, 300).end().seal();

    private BoundedTreeBuilder read(long maxBytes) {
        var builder = new BoundedTreeBuilder(TtlForms.MARKED, maxBytes);
        sent.sessions().forEach(session -> builder.session(session.getKey(), session.getValue()));
        sent.znodes().forEachRemaining(builder::znode);
        return builder;
    }

    @Test
    void aTreeThatFitsIsBuilt() {
        assertThat(read(sent.memoryBytes()).build(sent.zxid())).matches(sent::contentEquals);
    }

    @Test
    void aTreeThatDoesNotFitIsMeasured() {
        BoundedTreeBuilder builder = read(100);

        assertThat(builder.build(sent.zxid())).isNull();
        assertThat(builder.treeBytes())
                .isEqualTo(read(Long.MAX_VALUE).treeBytes())
                .isGreaterThan(100);
    }
}

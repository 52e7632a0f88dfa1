package io.quorate.transport.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GradualCloseTest {
    private static final List<Integer> TEN = IntStream.range(0, 10).boxed().toList();

    @Test
    void aWholeSampleSizeIsExact() {
        assertThat(GradualClose.sample(TEN, 0)).isEmpty();
        assertThat(GradualClose.sample(TEN, 30))
                .hasSize(3)
                .doesNotHaveDuplicates()
                .isSubsetOf(TEN);
        assertThat(GradualClose.sample(TEN, 100)).containsExactlyInAnyOrderElementsOf(TEN);
    }

    @Test
    void aFractionalSampleSizeIsRoundedAtRandom() {
        List<Integer> sizes = IntStream.range(0, 1000)
                .mapToObj(ignored -> GradualClose.sample(TEN, 25).size())
                .distinct()
                .toList();
        assertThat(sizes).containsExactlyInAnyOrder(2, 3);
    }
}

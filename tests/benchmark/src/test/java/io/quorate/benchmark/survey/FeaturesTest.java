package io.quorate.benchmark.survey;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.OpCode;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.zookeeper.server.admin.Commands;
import org.apache.zookeeper.server.command.FourLetterCommands;
import org.junit.jupiter.api.Test;

final class FeaturesTest {
    private static final List<String> NAMES =
            Survey.FEATURES.stream().map(Feature::name).toList();

    @Test
    void eachOperationOfBothProductsHasAFeature() {
        // No client can send these.
        Set<OpCode> internal = Set.of(OpCode.ERROR, OpCode.DELETE_CONTAINER);

        assertThat(NAMES)
                .doesNotHaveDuplicates()
                .containsAll(Stream.of(OpCode.values())
                        .filter(op -> !op.isExtension() && !internal.contains(op))
                        .map(OperationFeatures::name)
                        .toList());
    }

    @Test
    void eachWordOfZooKeeperHasAFeature() throws IllegalAccessException {
        var words = new ArrayList<String>();
        for (Field field : FourLetterCommands.class.getDeclaredFields()) {
            if (field.getName().endsWith("Cmd") && field.trySetAccessible()) {
                words.add("word-"
                        + FourLetterCommands.getCommandString(field.getInt(null))
                                .replace(' ', '-'));
            }
        }

        assertThat(words).contains("word-ruok", "word-hash");
        assertThat(NAMES).containsAll(words);
    }

    @Test
    void eachHttpCommandOfZooKeeperHasAFeature() {
        assertThat(NAMES)
                .containsAll(Commands.getPrimaryNames().stream()
                        .map(MonitoringFeatures::routeName)
                        .toList());
    }

    @Test
    void theSeedDeterminesTheSizes() {
        Feature feature = Survey.FEATURES.getFirst();

        assertThat(feature.smallSize(7)).isEqualTo(feature.smallSize(7));
        assertThat(LongStream.range(0, 20).map(feature::smallSize).distinct()).hasSizeGreaterThan(5);
    }
}

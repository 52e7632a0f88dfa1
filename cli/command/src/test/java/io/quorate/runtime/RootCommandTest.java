package io.quorate.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.installation.EnsembleOptions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// The shortcuts that make a command start faster agree with picocli.
final class RootCommandTest {
    @Test
    void everyCommandIsFoundByItsName() {
        assertThat(RootCommand.COMMANDS)
                .isNotEmpty()
                .allSatisfy(command -> assertThat(RootCommand.named(
                                command.getAnnotation(Command.class).name()))
                        .containsExactly(command));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-s a:1", "--server a:1,b:2/app", "--server [::1]:2181", "-s ${sys:user.name}"})
    void plainArgumentsAreReadAsPicocliReadsThem(String line) {
        String[] arguments = line.split(" ", -1);
        EnsembleOptions parsed = CommandLine.populateCommand(new EnsembleOptions(), arguments);

        assertThat(EnsembleOptions.ofPlain(List.of(arguments)).orElseThrow())
                .usingRecursiveComparison()
                .isEqualTo(parsed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-s", "-s --json", "-s @file", "-c zoo.cfg", "--help", "-s a:1 --all", "a:1"})
    void otherArgumentsAreLeftToPicocli(String line) {
        assertThat(EnsembleOptions.ofPlain(List.of(line.split(" ", -1)))).isEmpty();
    }
}

package io.quorate.acceptance.released;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A line of `commands.txt`, such as `quorate backup verify: --help -h`.
///
/// @param words the command without the program's name
record Options(String line, List<String> words, List<String> options) {
    static Options of(String line) {
        String[] halves = line.split(":", 2);
        List<String> words = List.of(halves[0].split(" ", -1));
        return new Options(
                halves[0],
                words.subList(1, words.size()),
                Stream.of(halves[1].split(" ", -1))
                        .filter(option -> !option.isEmpty())
                        .toList());
    }

    /// The options that the help text does not mention.
    List<String> missingIn(String help) {
        return options.stream()
                .filter(option -> !Pattern.compile("(?<![\\w-])" + Pattern.quote(option) + "(?![\\w-])")
                        .matcher(help)
                        .find())
                .map(option -> line + " " + option)
                .toList();
    }
}

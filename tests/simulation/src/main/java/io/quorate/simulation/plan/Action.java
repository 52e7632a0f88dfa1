package io.quorate.simulation.plan;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/// An action that is performed `atMillis` after the start of a run.
public record Action(long atMillis, Deed deed, List<Long> arguments) {
    public Action {
        if (!deed.takes(arguments.size())) {
            throw new IllegalArgumentException(
                    "'" + deed.word() + "' has " + arguments.size() + " arguments, expected '" + deed.usage() + "'");
        }
        arguments = List.copyOf(arguments);
    }

    public static Action at(long millis, Deed deed, long... arguments) {
        return new Action(millis, deed, Arrays.stream(arguments).boxed().toList());
    }

    public long argument(int index) {
        return arguments.get(index);
    }

    public int number(int index) {
        return Math.toIntExact(arguments.get(index));
    }

    /// @throws IllegalArgumentException if the line is not of the form `millis action number...`
    static Action parse(String line) {
        String[] words = line.strip().split("\\s+");
        if (words.length < 2) {
            throw new IllegalArgumentException("'" + line + "' is not an action, expected 'millis action arguments'");
        }
        List<Long> arguments = Arrays.stream(words).skip(2).map(Long::parseLong).toList();
        return new Action(Long.parseLong(words[0]), Deed.of(words[1]), arguments);
    }

    @Override
    public String toString() {
        String tail = arguments.stream().map(number -> " " + number).collect(Collectors.joining());
        return atMillis + " " + deed.word() + tail;
    }
}

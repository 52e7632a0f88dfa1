package io.quorate.simulation.plan;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/// An action that is performed `atMillis` after the start of a run.
public record Action(long atMillis, ActionType actionType, List<Long> arguments) {
    public Action {
        if (!actionType.takes(arguments.size())) {
            throw new IllegalArgumentException("'" + actionType.keyword() + "' has " + arguments.size()
                    + " arguments, expected '" + actionType.usage() + "'");
        }
        arguments = List.copyOf(arguments);
    }

    public static Action at(long millis, ActionType actionType, long... arguments) {
        return new Action(millis, actionType, Arrays.stream(arguments).boxed().toList());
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
        return new Action(Long.parseLong(words[0]), ActionType.of(words[1]), arguments);
    }

    @Override
    public String toString() {
        String tail = arguments.stream().map(number -> " " + number).collect(Collectors.joining());
        return atMillis + " " + actionType.keyword() + tail;
    }
}

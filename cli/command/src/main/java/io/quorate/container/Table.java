package io.quorate.container;

import io.quorate.command.CommandException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Translates variables into keys of `zoo.cfg`. A later row wins.
record Table(List<Row> rows) {
    sealed interface Row {}

    private record Copy(String variable, String key, String fallback) implements Row {}

    private record Switch(String variable, String key) implements Row {}

    private record Fixed(String key, String value) implements Row {}

    private record When(String variable, Table table) implements Row {}

    static Table of(Row... rows) {
        return new Table(List.of(rows));
    }

    /// Without the variable, the key is not written.
    static Row copy(String variable, String key) {
        return new Copy(variable, key, "");
    }

    static Row copy(String variable, String key, String fallback) {
        return new Copy(variable, key, fallback);
    }

    /// The key is `true` if the variable says yes, and otherwise `false`.
    static Row yesOrNo(String variable, String key) {
        return new Switch(variable, key);
    }

    static Row fixed(String key, String value) {
        return new Fixed(key, value);
    }

    /// The rows apply if the variable says yes.
    static Row when(String variable, Row... rows) {
        return new When(variable, of(rows));
    }

    Map<String, String> translate(Variables variables) throws CommandException {
        Map<String, String> keys = new LinkedHashMap<>();
        for (Row row : rows) {
            switch (row) {
                case Copy copy -> {
                    String value = variables.get(copy.variable(), copy.fallback());
                    if (!value.isEmpty()) {
                        keys.put(copy.key(), value.strip());
                    }
                }
                case Switch flag -> keys.put(flag.key(), String.valueOf(variables.isYes(flag.variable())));
                case Fixed fixed -> keys.put(fixed.key(), fixed.value());
                case When when -> {
                    if (variables.isYes(when.variable())) {
                        keys.putAll(when.table().translate(variables));
                    }
                }
            }
        }
        return keys;
    }

    /// The variables of all rows, and `others`.
    Set<String> variablesAnd(String... others) {
        Set<String> names = new TreeSet<>(List.of(others));
        for (Row row : rows) {
            names.addAll(
                    switch (row) {
                        case Copy copy -> Set.of(copy.variable());
                        case Switch flag -> Set.of(flag.variable());
                        case Fixed fixed -> Set.<String>of();
                        case When when -> when.table().variablesAnd(when.variable());
                    });
        }
        return names;
    }
}

package io.quorate.container;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Translates variables into keys of `zoo.cfg`. A later row wins.
///
/// @param variables all that `translation` reads
record Table(Set<String> variables, BiConsumer<Variables, Map<String, String>> translation) {
    /// Each row is a table itself.
    static Table of(Table... rows) {
        Set<String> names =
                Stream.of(rows).flatMap(row -> row.variables.stream()).collect(Collectors.toSet());
        return new Table(
                names, (variables, keys) -> List.of(rows).forEach(row -> row.translation.accept(variables, keys)));
    }

    /// Without the variable, the key is not written.
    static Table copy(String variable, String key) {
        return copy(variable, key, "");
    }

    static Table copy(String variable, String key, String fallback) {
        return new Table(Set.of(variable), (variables, keys) -> {
            String value = variables.get(variable, fallback);
            if (!value.isEmpty()) {
                keys.put(key, value.strip());
            }
        });
    }

    /// The key is `true` if the variable says yes, and otherwise `false`.
    static Table yesOrNo(String variable, String key) {
        return new Table(
                Set.of(variable), (variables, keys) -> keys.put(key, String.valueOf(variables.isYes(variable))));
    }

    static Table fixed(String key, String value) {
        return new Table(Set.of(), (variables, keys) -> keys.put(key, value));
    }

    /// The rows apply if the variable says yes.
    static Table when(String variable, Table... rows) {
        return new Table(of(rows).variablesAnd(variable), (variables, keys) -> {
            if (variables.isYes(variable)) {
                keys.putAll(of(rows).translate(variables));
            }
        });
    }

    Map<String, String> translate(Variables variables) {
        Map<String, String> keys = new LinkedHashMap<>();
        translation.accept(variables, keys);
        return keys;
    }

    /// The variables of all rows, and `others`.
    Set<String> variablesAnd(String... others) {
        Set<String> names = new TreeSet<>(List.of(others));
        names.addAll(variables);
        return names;
    }
}

package io.quorate.container;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/// Translates variables into keys of `zoo.cfg`. A later row wins.
record Table(List<Row> rows) {
    /// Adds keys for the values of `variables`.
    record Row(Set<String> variables, BiConsumer<Variables, Map<String, String>> translation) {}

    static Table of(Row... rows) {
        return new Table(List.of(rows));
    }

    /// Without the variable, the key is not written.
    static Row copy(String variable, String key) {
        return copy(variable, key, "");
    }

    static Row copy(String variable, String key, String fallback) {
        return new Row(Set.of(variable), (variables, keys) -> {
            String value = variables.get(variable, fallback);
            if (!value.isEmpty()) {
                keys.put(key, value.strip());
            }
        });
    }

    /// The key is `true` if the variable says yes, and otherwise `false`.
    static Row yesOrNo(String variable, String key) {
        return new Row(Set.of(variable), (variables, keys) -> keys.put(key, String.valueOf(variables.isYes(variable))));
    }

    static Row fixed(String key, String value) {
        return new Row(Set.of(), (variables, keys) -> keys.put(key, value));
    }

    static Row group(Row... rows) {
        return new Row(of(rows).variablesAnd(), (variables, keys) -> keys.putAll(of(rows).translate(variables)));
    }

    /// The rows apply if the variable says yes.
    static Row when(String variable, Row... rows) {
        return new Row(of(rows).variablesAnd(variable), (variables, keys) -> {
            if (variables.isYes(variable)) {
                keys.putAll(of(rows).translate(variables));
            }
        });
    }

    Map<String, String> translate(Variables variables) {
        Map<String, String> keys = new LinkedHashMap<>();
        rows.forEach(row -> row.translation().accept(variables, keys));
        return keys;
    }

    /// The variables of all rows, and `others`.
    Set<String> variablesAnd(String... others) {
        Set<String> names = new TreeSet<>(List.of(others));
        rows.forEach(row -> names.addAll(row.variables()));
        return names;
    }
}

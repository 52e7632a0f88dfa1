package io.quorate.acceptance.protocol;

import java.util.Map;

/// The behavior of both servers for one feature.
///
/// @param number on the wire; empty if it has none
/// @param note the explanation in the last column
record Row(String name, String number, String apache, String quorate, String note) {
    static final String NOT_TRIED = "–";

    boolean agrees() {
        return apache.equals(quorate);
    }

    /// @param notes by name
    Row with(Map<String, String> notes) {
        return new Row(name, number, apache, quorate, notes.getOrDefault(name, note));
    }

    String line() {
        return "| `%s` | %s | %s | %s | %s |".formatted(name, number, apache, quorate, note);
    }
}

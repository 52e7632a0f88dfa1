package io.quorate.acceptance.protocol;

/// The behavior of both servers for one feature.
///
/// @param number on the wire; empty if it has none
record Row(String name, String number, String apache, String quorate) {
    static final String NOT_TRIED = "not tested here";

    static Row untried(String name, int number) {
        return new Row(name, String.valueOf(number), NOT_TRIED, NOT_TRIED);
    }

    boolean needsNote() {
        return !apache.equals(quorate) || apache.equals(NOT_TRIED);
    }

    /// @param note the explanation in the last column
    String line(String note) {
        return "| `%s` | %s | %s | %s | %s |".formatted(name, number, apache, quorate, note);
    }
}

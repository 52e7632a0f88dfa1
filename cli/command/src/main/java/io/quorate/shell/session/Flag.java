package io.quorate.shell.session;

/// An option of a command: a word after a dash.
///
/// @param value the name of its value; empty if it has none
public record Flag(String name, String value, String meaning) {
    public static Flag of(String name, String meaning) {
        return new Flag(name, "", meaning);
    }

    boolean takesValue() {
        return !value.isEmpty();
    }

    /// The flag and its value.
    public String usage() {
        return "-" + name + (takesValue() ? " " + value : "");
    }
}

package io.quorate.launch;

/// How `up` interacts with the user.
///
/// @param oneByOne whether servers start one after the other, with explanations
/// @param keyboard whether the user can type commands
/// @param command the `quorate` command as the user called it, to be shown in examples
record UpOptions(boolean oneByOne, boolean keyboard, String command) {
    static UpOptions of(boolean oneByOne) {
        return new UpOptions(
                oneByOne, Boolean.getBoolean("quorate.keyboard"), System.getProperty("quorate.command", "quorate"));
    }
}

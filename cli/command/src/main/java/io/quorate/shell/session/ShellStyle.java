package io.quorate.shell.session;

/// Whose commands and output the shell has.
public enum ShellStyle {
    /// Those of `zkCli.sh`, line for line.
    ZOOKEEPER,
    /// Those of `quorate shell`.
    QUORATE
}

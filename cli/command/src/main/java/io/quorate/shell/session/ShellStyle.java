package io.quorate.shell.session;

/// Selects the commands and the output format of the shell.
public enum ShellStyle {
    /// Those of `zkCli.sh`, line for line.
    ZOOKEEPER,
    /// Those of `quorate shell`.
    QUORATE
}

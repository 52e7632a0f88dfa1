package io.quorate.runtime.configuration;

/// Classifies configuration warnings for tools such as `quorate doctor`. The server logs all kinds alike.
public enum ConfigWarningKind {
    /// The server may not behave as the operator intends.
    GENERAL,
    /// Needs no action: for example an ignored key that is not a likely typo, or a relative path.
    HARMLESS,
    /// The ensemble has an even number of voters.
    EVEN_VOTERS
}

package io.quorate.shell;

import io.quorate.client.ConnectionState;
import io.quorate.command.PrintableText;
import io.quorate.shell.session.ShellSession;

/// The prompt, which shows the state of the session.
record PromptText(ShellSession shell, boolean colours) {
    private static final String BOLD = "\u001b[1m";
    private static final String GREEN = "\u001b[32m";
    private static final String YELLOW = "\u001b[33m";
    private static final String RED = "\u001b[31m";
    private static final String PLAIN = "\u001b[0m";

    /// Longer connect strings are cut, as the line to type is more important.
    private static final int MAX_SERVER = 30;

    String text() {
        return shell.isZkCli() ? forZkCli() : own();
    }

    private String forZkCli() {
        ConnectionState state = shell.state();
        String colour = state == ConnectionState.CONNECTED ? GREEN : state.isFinal() ? RED : YELLOW;
        return "[zk: " + shell.servers() + "(" + coloured(colour, state.name()) + ") "
                + shell.history().count() + "] ";
    }

    /// The server, the state of the session unless it is connected, and the current znode.
    private String own() {
        String state = switch (shell.state()) {
            case CONNECTED -> "";
            case CONNECTING -> " (not connected)";
            case CONNECTEDREADONLY -> " (read-only)";
            case CLOSED -> " (closed)";
            case AUTH_FAILED -> " (credentials rejected)";
            case EXPIRED -> " (session expired)";
        };
        return coloured(BOLD, server()) + coloured(RED, state) + " "
                + PrintableText.of(String.valueOf(shell.currentZnode())) + "> ";
    }

    private String server() {
        String server = shell.server();
        return server.length() > MAX_SERVER ? server.substring(0, MAX_SERVER - 3) + "..." : server;
    }

    private String coloured(String colour, String text) {
        return colours && !text.isEmpty() ? colour + text + PLAIN : text;
    }
}

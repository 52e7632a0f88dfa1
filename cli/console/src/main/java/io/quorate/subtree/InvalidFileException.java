package io.quorate.subtree;

import java.io.IOException;

/// A file cannot be imported because of one of its lines.
public final class InvalidFileException extends IOException {
    private static final long serialVersionUID = 1L;

    InvalidFileException(int line, String problem) {
        super("line " + line + ": " + problem);
    }
}

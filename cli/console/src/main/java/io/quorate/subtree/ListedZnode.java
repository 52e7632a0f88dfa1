package io.quorate.subtree;

/// A znode of a file, and the line on which it begins.
public record ListedZnode(ExportedZnode znode, int line) {
    public String path() {
        return znode.path();
    }

    /// The error for a later entry of the same file with the same path.
    public InvalidFileException repeatedAt(int laterLine) {
        return new InvalidFileException(laterLine, path() + " is already on line " + line + "; remove one of them");
    }
}

package io.quorate.subtree;

/// The comments with which an export in YAML begins and ends, since YAML that was cut short is often still valid.
/// Unlike a count, they hold when a person adds or removes znodes, and programs that read the file do not see them.
final class YamlFrame {
    static final String LAST = "# end of export";
    static final String FIRST = "# This file is complete only with the line \"" + LAST + "\".";

    /// The beginning of the current line, without its indentation.
    private final StringBuilder line = new StringBuilder();

    private boolean isOpen;

    /// Call this for each character of a file.
    void accept(char next) {
        if (next == '\n') {
            endLine();
        } else if (line.length() <= FIRST.length() && (next != ' ' || !line.isEmpty())) {
            line.append(next);
        }
    }

    /// Call this at the end of the file.
    boolean isCutShort() {
        endLine();
        return isOpen;
    }

    private void endLine() {
        if (!line.isEmpty() && line.charAt(0) == '#') {
            String comment = line.toString().stripTrailing();
            isOpen = comment.equals(FIRST) || (isOpen && !comment.equals(LAST));
        }
        line.setLength(0);
    }
}

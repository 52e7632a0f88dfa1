package io.quorate.subtree;

/// An operation on a subtree has changed nothing, because it would lose or expose something. The message is for a
/// person.
public final class RefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    RefusedException(String sentence) {
        super(sentence);
    }
}

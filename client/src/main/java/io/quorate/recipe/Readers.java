package io.quorate.recipe;

import java.util.List;

/// Decides which waiting readers of a client share a {@link Place}: those that arrived before a writer queued after it.
final class Readers {
    private long admitted;
    private boolean hasWriterBehind;

    /// @param arrived the number of the last reader that arrived before the znode is created
    Readers(long arrived) {
        admitted = arrived;
    }

    boolean includes(Contender reader) {
        return reader.arrival <= admitted;
    }

    boolean mayAdmit(long arrived) {
        return arrived > admitted && !hasWriterBehind;
    }

    /// @param names the queue, as of a time after the reader `arrived`
    void onQueue(long arrived, List<String> names, String own) {
        hasWriterBehind = QueueNames.hasWriterAfter(names, QueueNames.number(own));
        if (!hasWriterBehind) {
            admitted = arrived;
        }
    }
}

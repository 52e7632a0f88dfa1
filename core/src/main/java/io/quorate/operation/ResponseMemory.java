package io.quorate.operation;

/// The memory budget for replies that clients have not read yet. Only the runtime knows how far behind clients
/// are, so the core asks it before building a large reply. In a simulation the budget is unlimited.
public interface ResponseMemory {
    ResponseMemory ENOUGH = new ResponseMemory() {
        @Override
        public boolean isThere() {
            return true;
        }

        @Override
        public void taken(long bytes) {
            // The budget is unlimited.
        }
    };

    /// Whether another large reply may be built now. If not, the read waits.
    boolean isThere();

    /// Records that a reply of about `bytes` was built.
    void taken(long bytes);
}

package io.quorate.runtime.audit;

import io.quorate.model.ControlCharacters;
import org.jspecify.annotations.Nullable;

/// One line of the audit log: tab-separated fields in ZooKeeper's order. Fields without a value are omitted.
final class AuditLine {
    private static final int INITIAL_CAPACITY = 256;

    private final StringBuilder text = new StringBuilder(INITIAL_CAPACITY);

    AuditLine with(String field, @Nullable String value) {
        if (value != null && !value.isEmpty()) {
            text.append(text.isEmpty() ? "" : "\t").append(field).append('=').append(ControlCharacters.escape(value));
        }
        return this;
    }

    @Override
    public String toString() {
        return text.toString();
    }
}

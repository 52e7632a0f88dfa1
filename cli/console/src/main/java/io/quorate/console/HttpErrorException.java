package io.quorate.console;

import io.quorate.admin.Fields;
import org.jspecify.annotations.Nullable;

/// A request fails with this HTTP status and message.
final class HttpErrorException extends Exception {
    private final int status;
    private final Fields fields;

    HttpErrorException(int status, String sentence) {
        this(status, "", sentence);
    }

    /// @param failure a name by which the pages recognise and translate this error
    HttpErrorException(int status, String failure, String sentence) {
        super(sentence);
        this.status = status;
        this.fields = new Fields().with("error", sentence).with("failure", failure);
    }

    /// Adds a value of the sentence, for its translation.
    HttpErrorException with(String name, @Nullable Object value) {
        fields.with(name, value);
        return this;
    }

    int status() {
        return status;
    }

    Fields fields() {
        return fields;
    }
}

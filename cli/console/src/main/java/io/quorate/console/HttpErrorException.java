package io.quorate.console;

import io.quorate.admin.Fields;

/// A request fails with this HTTP status and message.
final class HttpErrorException extends Exception {
    private static final long serialVersionUID = 1L;

    private final int status;
    private final String failure;
    private final transient Fields values;

    HttpErrorException(int status, String sentence) {
        this(status, "", sentence, new Fields());
    }

    /// @param failure a name by which the pages recognise and translate this error
    /// @param values the values in the sentence
    HttpErrorException(int status, String failure, String sentence, Fields values) {
        super(sentence);
        this.status = status;
        this.failure = failure;
        this.values = values;
    }

    int status() {
        return status;
    }

    Fields fields() {
        return new Fields().with("error", getMessage()).with("failure", failure).with(values.values());
    }
}

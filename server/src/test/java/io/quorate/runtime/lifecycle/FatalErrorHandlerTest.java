package io.quorate.runtime.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.Invariant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Records the exit codes instead of ending the process.
final class FatalErrorHandlerTest {
    private final List<Integer> codes = new ArrayList<>();
    private final FatalErrorHandler fatalErrors = new FatalErrorHandler(codes::add);

    @Test
    void successfulWorkDoesNotHalt() {
        fatalErrors.runGuarded("work", FailureKind.UNEXPECTED, () -> {});

        assertThat(codes).isEmpty();
    }

    @Test
    void whateverIsThrownEndsTheProcess() {
        fatalErrors.runGuarded("work", FailureKind.SNAPSHOT, () -> {
            throw new AssertionError("unforeseen");
        });

        assertThat(codes).containsExactly(10);
    }

    /// Simulates running out of memory while the failure is logged.
    @Test
    void haltsEvenIfLoggingFails() {
        assertThatThrownBy(() -> fatalErrors.runGuarded("work", FailureKind.SNAPSHOT, () -> {
                    throw new UnloggableError();
                }))
                .isInstanceOf(OutOfMemoryError.class);

        assertThat(codes).containsExactly(10);
    }

    private static final class UnloggableError extends RuntimeException {
        private static final long serialVersionUID = 1L;

        @Override
        public String getMessage() {
            throw new OutOfMemoryError("for the message");
        }
    }

    @Test
    void onlyTheFirstFailureCounts() {
        fatalErrors.runGuarded("work", FailureKind.UNEXPECTED, () -> {
            throw Invariant.violation("first");
        });
        fatalErrors.runGuarded("work", FailureKind.SNAPSHOT, () -> {
            throw Invariant.violation("second");
        });

        assertThat(codes).containsExactly(1);
    }
}

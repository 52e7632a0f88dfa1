package io.quorate.simulation.reference;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ErrorCode;
import io.quorate.simulation.NotQuick;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs thousands of random requests through the product and the reference. Txns, errors, trees and replies
/// must be equal after each request.
@NotQuick
final class AgainstTheProductTest {
    private static final int WRITES = 2000;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Boolean.getBoolean("tests.long") ? 3 : 1);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void bothAgreeOnEveryRequest(long seed) {
        Comparison comparison = new Comparison(new SplittableRandom(seed));
        for (int i = 0; i < WRITES; i++) {
            comparison.write();
            comparison.read();
            comparison.read();
            if (i == WRITES / 2) {
                comparison.compareAll();
                comparison.startFromSnapshot();
            }
        }
        comparison.compareAll();
        assertThat(comparison.succeeded()).isGreaterThan(WRITES / 6);
        assertThat(comparison.eventCount()).isGreaterThan(WRITES / 6);
        assertThat(comparison.errors())
                .contains(
                        ErrorCode.OK,
                        ErrorCode.RUNTIME_INCONSISTENCY,
                        ErrorCode.MARSHALLING_ERROR,
                        ErrorCode.UNIMPLEMENTED,
                        ErrorCode.BAD_ARGUMENTS,
                        ErrorCode.NO_NODE,
                        ErrorCode.NO_AUTH,
                        ErrorCode.BAD_VERSION,
                        ErrorCode.NO_CHILDREN_FOR_EPHEMERALS,
                        ErrorCode.NODE_EXISTS,
                        ErrorCode.NOT_EMPTY,
                        ErrorCode.QUOTA_EXCEEDED,
                        ErrorCode.INVALID_ACL);
    }
}

package io.quorate.acceptance.differential;

import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Intended differences, each with the reason why no application that works with ZooKeeper is affected.
enum IntendedDifference {
    NO_LIST_OF_WATCHES(
            "A list of watches that is null holds none; ZooKeeper fails, with some of the watches set already.",
            Consequence.STATES_DIFFER),

    ROOT_COUNTED_AS_CHILD(
            "Asked for all that is below \"\", another name of the root, ZooKeeper counts the root, too.",
            Consequence.NONE),

    NULL_IN_ACL(
            "A null for an ACL, or for an id in one, is an invalid ACL; ZooKeeper refuses it, too, as undecodable, and in a"
                    + " multi with all the rest.",
            Consequence.STATES_DIFFER),

    OPERATION_OF_SERVERS(
            "What only servers ask for, and no client library has, is unknown to clients' connections; ZooKeeper would let"
                    + " clients delete containers, or hangs up.",
            Consequence.STATES_DIFFER),

    SASL_WITHOUT_LOGIN(
            "Nobody can log in by SASL, so it fails; ZooKeeper answers without a token, which clients take for a failure as"
                    + " well.",
            Consequence.STATES_DIFFER),

    QUOTA_WITHIN_A_MULTI(
            "A part of a multi may take what a part before it has given back; ZooKeeper refuses it.",
            Consequence.STATES_DIFFER),

    CHARACTERS_BEYOND_16_BITS(
            "They come back as they were sent. ZooKeeper writes each half of the pair for itself, which no UTF-8 reader"
                    + " takes: its clients get question marks.",
            Consequence.NONE),

    ERROR_WITH_A_BODY(
            "A multiRead that cannot be read is answered like every other request that cannot; ZooKeeper adds the end of"
                    + " an empty list, which clients that trust the header would not look for.",
            Consequence.NONE);

    /// The effect on the rest of the script.
    enum Consequence {
        /// Both servers go on from the same state.
        NONE,
        /// Only one server has executed the request, so the rest cannot be compared.
        STATES_DIFFER
    }

    private static final String QUOTA_EXCEEDED = "/-125 ";

    private final String reason;
    private final Consequence consequence;

    IntendedDifference(String reason, Consequence consequence) {
        this.reason = reason;
        this.consequence = consequence;
    }

    String reason() {
        return reason;
    }

    Consequence consequence() {
        return consequence;
    }

    /// The intended difference that explains these two lines; null if none does.
    static @Nullable IntendedDifference between(TranscriptLine apache, TranscriptLine quorate) {
        if (apache.text().equals(quorate.text().replaceAll("\\\\ud[89a-f]\\p{XDigit}{2}", "\\\\ufffd"))) {
            return CHARACTERS_BEYOND_16_BITS;
        }
        Frame again = apache.asked();
        if (again != null && again.request() instanceof Request.SetWatches && apache.error() == -5) {
            return NO_LIST_OF_WATCHES;
        }
        if (isRefusedByQuota(apache) && !isRefusedByQuota(quorate)) {
            return QUOTA_WITHIN_A_MULTI;
        }
        Frame asked = quorate.asked();
        if (asked == null || (apache.asked() != null && apache.asked() != asked)) {
            return null;
        }
        Mismatch where = new Mismatch(asked.decoded(), apache, quorate);
        return Stream.of(values())
                .filter(difference -> difference.explains(where))
                .findFirst()
                .orElse(null);
    }

    private static boolean isRefusedByQuota(TranscriptLine transcript) {
        Frame asked = transcript.asked();
        return asked != null && asked.op() == OpCode.MULTI && transcript.text().contains(QUOTA_EXCEEDED);
    }

    private boolean explains(Mismatch where) {
        return switch (this) {
            case ROOT_COUNTED_AS_CHILD ->
                where.op() == OpCode.GET_ALL_CHILDREN_NUMBER && where.paths().anyMatch(String::isEmpty);
            case NULL_IN_ACL ->
                where.apache(-5)
                        && (where.quorate(-114)
                                || (where.op() == OpCode.MULTI
                                        && where.creates().anyMatch(Mismatch::hasNullAcl)));
            case OPERATION_OF_SERVERS ->
                where.quorate(-6)
                        && where.request() instanceof Request.Unknown(int code)
                        && (code == OpCode.DELETE_CONTAINER.code() || code == OpCode.CREATE_SESSION.code());
            case SASL_WITHOUT_LOGIN -> where.op() == OpCode.SASL && where.quorate(-115);
            // `between` detects these.
            case CHARACTERS_BEYOND_16_BITS, NO_LIST_OF_WATCHES, QUOTA_WITHIN_A_MULTI -> false;
            case ERROR_WITH_A_BODY -> where.op() == OpCode.MULTI_READ && where.apache(-5) && where.quorate(-5);
        };
    }
}

package io.quorate.acceptance.differential;

import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Intended differences, each with the reason why no application that works with ZooKeeper is affected.
enum IntendedDifference {
    /// A null list of watches is empty. ZooKeeper fails, after it has set some of the watches.
    NO_LIST_OF_WATCHES(Consequence.STATES_DIFFER),
    /// For the path "", another name of the root, ZooKeeper counts the root among the descendants.
    ROOT_COUNTED_AS_CHILD(Consequence.NONE),
    /// A null ACL or id is an invalid ACL. ZooKeeper rejects it, too, but as undecodable, with the whole multi.
    NULL_IN_ACL(Consequence.STATES_DIFFER),
    /// An undecodable multi takes a new zxid. If it also has a null ACL, ZooKeeper repeats the last zxid, and that can
    /// stop an ensemble.
    ZXID_OF_AN_UNDECODABLE_MULTI(Consequence.STATES_DIFFER),
    /// Operations that only servers send, and no client library has, are unknown on a client connection. ZooKeeper
    /// lets clients delete containers, or closes the connection.
    OPERATION_OF_SERVERS(Consequence.STATES_DIFFER),
    /// SASL fails if it is not configured. ZooKeeper replies without a token, which clients also treat as a failure.
    SASL_WITHOUT_LOGIN(Consequence.STATES_DIFFER),
    /// An operation of a multi may use quota that an earlier one has freed. ZooKeeper rejects it.
    QUOTA_WITHIN_A_MULTI(Consequence.STATES_DIFFER),
    /// They are returned as they were sent. ZooKeeper encodes each surrogate separately, which is invalid UTF-8, so
    /// its clients get question marks.
    CHARACTERS_BEYOND_16_BITS(Consequence.NONE),
    /// An undecodable multiRead gets the same reply as any undecodable request. ZooKeeper appends the end of an empty
    /// list, which clients do not read after an error.
    ERROR_WITH_A_BODY(Consequence.NONE);

    /// The effect on the rest of the script.
    enum Consequence {
        /// Both servers go on from the same state.
        NONE,
        /// Only one server has executed the request, so the rest cannot be compared.
        STATES_DIFFER
    }

    private static final String QUOTA_EXCEEDED = "/-125 ";
    private static final Pattern UNDECODABLE = Pattern.compile("reply zxid=\\+(\\d+) err=-5");

    private final Consequence consequence;

    IntendedDifference(Consequence consequence) {
        this.consequence = consequence;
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
        if (asked == null || (apache.asked() != null && !asked.equals(apache.asked()))) {
            return null;
        }
        Request request = asked.decoded();
        if (request instanceof Request.Malformed && asked.op() == OpCode.MULTI && isOneZxidAhead(quorate, apache)) {
            return ZXID_OF_AN_UNDECODABLE_MULTI;
        }
        return Stream.of(values())
                .filter(difference -> difference.explains(request, apache.error(), quorate.error()))
                .findFirst()
                .orElse(null);
    }

    private static boolean isOneZxidAhead(TranscriptLine ahead, TranscriptLine behind) {
        Matcher reply = UNDECODABLE.matcher(behind.text());
        return reply.matches()
                && ahead.text().equals("reply zxid=+" + (Long.parseLong(reply.group(1)) + 1) + " err=-5");
    }

    private static boolean isRefusedByQuota(TranscriptLine transcript) {
        Frame asked = transcript.asked();
        return asked != null && asked.op() == OpCode.MULTI && transcript.text().contains(QUOTA_EXCEEDED);
    }

    private boolean explains(Request request, int apacheError, int quorateError) {
        return switch (this) {
            case ROOT_COUNTED_AS_CHILD -> request.equals(new Request.PathOnly(OpCode.GET_ALL_CHILDREN_NUMBER, ""));
            case NULL_IN_ACL -> apacheError == -5 && (quorateError == -114 || isMultiWithNullAcl(request));
            case OPERATION_OF_SERVERS ->
                quorateError == -6
                        && request instanceof Request.Unknown(int code)
                        && (code == OpCode.DELETE_CONTAINER.code() || code == OpCode.CREATE_SESSION.code());
            case SASL_WITHOUT_LOGIN -> request.op() == OpCode.SASL && quorateError == -115;
            // `between` detects these.
            case CHARACTERS_BEYOND_16_BITS, NO_LIST_OF_WATCHES, QUOTA_WITHIN_A_MULTI, ZXID_OF_AN_UNDECODABLE_MULTI ->
                false;
            case ERROR_WITH_A_BODY -> request.op() == OpCode.MULTI_READ && apacheError == -5 && quorateError == -5;
        };
    }

    private static boolean isMultiWithNullAcl(Request request) {
        return request instanceof Request.Multi(OpCode op, var operations)
                && op == OpCode.MULTI
                && operations.stream()
                        .anyMatch(part -> part instanceof Request.Create create
                                && (create.acl() == null
                                        || create.acl().stream().anyMatch(Objects::isNull)));
    }
}

package io.quorate.simulation.reference;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.txn.Txn;
import java.util.List;

/// Compares replies and txns. Byte arrays are compared by content, and the order of names is ignored.
final class Equivalence {
    private Equivalence() {}

    static boolean equal(Object one, Object other) {
        return Content.equal(one, other, Equivalence::relevant);
    }

    private static Object relevant(Record message) {
        return switch (message) {
            case Response.Names(var names) -> new Response.Names(sorted(names));
            case Response.NamesAndStat(var names, var stat) -> new Response.NamesAndStat(sorted(names), stat);
            case Txn.CloseSession(List<String> paths) when paths != null -> new Txn.CloseSession(sorted(paths));
            case Response.MultiRead(var results) -> new Response.Multi(results);
            // For a failed operation only the error code is compared; the rest depends on the client's earlier reads.
            case Response.Result result when result.error() != ErrorCode.OK -> result.error();
            default -> message;
        };
    }

    private static List<String> sorted(List<String> names) {
        return names.stream().sorted().toList();
    }
}

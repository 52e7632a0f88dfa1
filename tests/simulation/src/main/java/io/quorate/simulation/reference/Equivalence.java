package io.quorate.simulation.reference;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.txn.Txn;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Compares replies and txns. Byte arrays are compared by content, and the order of names is ignored.
final class Equivalence {
    private Equivalence() {}

    static boolean equal(Response a, Response b) {
        return switch (a) {
            case Response.Data(byte[] data, var stat) ->
                b instanceof Response.Data(byte[] other, var otherStat)
                        && Arrays.equals(data, other)
                        && stat.equals(otherStat);
            case Response.Names(var names) -> b instanceof Response.Names(var others) && sameNames(names, others);
            case Response.NamesAndStat(var names, var stat) ->
                b instanceof Response.NamesAndStat(var others, var otherStat)
                        && sameNames(names, others)
                        && stat.equals(otherStat);
            case Response.Listing listing -> b instanceof Response.Listing other && sameListing(listing, other);
            case Response.Multi(var results) -> hasResults(b, results);
            case Response.MultiRead(var results) -> hasResults(b, results);
            case Response.Token(byte[] token) ->
                b instanceof Response.Token(byte[] other) && Arrays.equals(token, other);
            case Response.Empty _,
                    Response.Path _,
                    Response.Created _,
                    Response.StatOnly _,
                    Response.AclAndStat _,
                    Response.Count _,
                    Response.Identities _,
                    Response.WatchAdded _ -> a.equals(b);
        };
    }

    /// Compares the children with their stats and data, in order.
    private static boolean sameListing(Response.Listing a, Response.Listing b) {
        return a.names().equals(b.names())
                && a.stat().equals(b.stat())
                && a.stats().equals(b.stats())
                && sameLists(a.data(), b.data(), Arrays::equals);
    }

    /// Whether the response is that of a multi or a multiRead, with these results.
    private static boolean hasResults(Response response, List<Response.Result> wanted) {
        return switch (response) {
            case Response.Multi(var results) -> sameLists(wanted, results, Equivalence::sameResult);
            case Response.MultiRead(var results) -> sameLists(wanted, results, Equivalence::sameResult);
            default -> false;
        };
    }

    /// For a failed operation only the error code is compared; the rest depends on the client's earlier reads.
    private static boolean sameResult(Response.Result a, Response.Result b) {
        return a.error() == b.error() && (a.error() != ErrorCode.OK || (a.op() == b.op() && equal(a.body(), b.body())));
    }

    static boolean equal(Txn a, Txn b) {
        return switch (a) {
            case Txn.Create create ->
                b instanceof Txn.Create other
                        && sameButData(create, other)
                        && Arrays.equals(create.data(), other.data());
            case Txn.SetData(var type, String path, byte[] data, int version) ->
                b instanceof Txn.SetData(var otherType, String otherPath, byte[] other, int otherVersion)
                        && type == otherType
                        && path.equals(otherPath)
                        && Arrays.equals(data, other)
                        && version == otherVersion;
            case Txn.Multi(var txns) ->
                b instanceof Txn.Multi(var others) && sameLists(txns, others, Equivalence::equal);
            case Txn.CloseSession(List<String> paths) ->
                b instanceof Txn.CloseSession(List<String> others) && sameNames(paths, others);
            case Txn.Delete _, Txn.SetAcl _, Txn.Check _, Txn.CreateSession _, Txn.Failed _ -> a.equals(b);
        };
    }

    private static boolean sameButData(Txn.Create a, Txn.Create b) {
        return a.type() == b.type()
                && a.path().equals(b.path())
                && a.acl().equals(b.acl())
                && a.ephemeral() == b.ephemeral()
                && a.parentCversion() == b.parentCversion()
                && a.ttlMillis() == b.ttlMillis();
    }

    private static <T extends @Nullable Object> boolean sameLists(List<T> a, List<T> b, BiPredicate<T, T> same) {
        return a.size() == b.size() && IntStream.range(0, a.size()).allMatch(i -> same.test(a.get(i), b.get(i)));
    }

    private static boolean sameNames(@Nullable List<String> a, @Nullable List<String> b) {
        if (a == null || b == null) {
            return Objects.equals(a, b);
        }
        return a.stream().sorted().toList().equals(b.stream().sorted().toList());
    }
}

package io.quorate.protocol.client;

import io.quorate.protocol.EncodedNames;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Estimates the memory that a reply holds until its client has read it.
public final class ResponseSize {
    /// A reply has a copy of a value up to this size. It shares a longer one with the tree, until the znode changes.
    public static final int MAX_COPIED_BYTES = 1024;

    private static final int MESSAGE_BYTES = 100;
    private static final int NAME_BYTES = 56;

    private ResponseSize() {}

    public static long of(Response body) {
        return switch (body) {
            case Response.Data data -> ofData(data.data());
            case Response.Brief ignored -> 0;
            case Response.Names names -> of(names.names());
            case Response.NamesAndStat names -> of(names.names());
            case Response.Listing listing -> of(listing);
            case Response.Multi(List<Response.Result> results) -> ofResults(results);
            case Response.MultiRead(List<Response.Result> results) -> ofResults(results);
            case Response.AclAndStat acl -> (long) acl.acl().size() * MESSAGE_BYTES;
        };
    }

    /// The part of {@link #of(Response)} that is shared with the tree.
    public static long ofTreeValues(Response body) {
        return switch (body) {
            case Response.Data data -> ofTreeValue(data.data());
            case Response.Listing listing ->
                listing.data().stream().mapToLong(ResponseSize::ofTreeValue).sum();
            case Response.Multi(List<Response.Result> results) -> ofTreeValues(results);
            case Response.MultiRead(List<Response.Result> results) -> ofTreeValues(results);
            case Response.Brief _, Response.Names _, Response.NamesAndStat _, Response.AclAndStat _ -> 0;
        };
    }

    private static long ofTreeValues(List<Response.Result> results) {
        return results.stream().mapToLong(result -> ofTreeValues(result.body())).sum();
    }

    private static long ofTreeValue(byte @Nullable [] data) {
        return ofData(data) > MAX_COPIED_BYTES ? ofData(data) : 0;
    }

    /// The array with the names of a list of children, which other replies may have too; null for other replies.
    public static byte @Nullable [] encodedNames(Response body) {
        return switch (body) {
            case Response.Names(EncodedNames names) -> names.bytes();
            case Response.NamesAndStat(EncodedNames names, var _) -> names.bytes();
            default -> null;
        };
    }

    /// The size of one result in a multi reply.
    public static long of(Response.Result result) {
        return MESSAGE_BYTES + of(result.body());
    }

    /// The size of one child in a list, including its stat and data if requested.
    public static long ofChild(String name, boolean withStat, byte @Nullable [] data) {
        return NAME_BYTES + name.length() + (withStat ? MESSAGE_BYTES : 0) + NAME_BYTES + ofData(data);
    }

    private static long ofData(byte @Nullable [] data) {
        return data == null ? 0 : data.length;
    }

    private static long ofResults(List<Response.Result> results) {
        long bytes = 0;
        for (Response.Result result : results) {
            bytes += of(result);
        }
        return bytes;
    }

    private static long of(Response.Listing listing) {
        long bytes = of(listing.names()) + (long) listing.stats().size() * MESSAGE_BYTES;
        for (byte[] data : listing.data()) {
            bytes += NAME_BYTES + ofData(data);
        }
        return bytes;
    }

    private static long of(List<String> names) {
        if (names instanceof EncodedNames encoded) {
            return encoded.bytes().length;
        }
        long bytes = 0;
        for (String name : names) {
            bytes += NAME_BYTES + name.length();
        }
        return bytes;
    }
}

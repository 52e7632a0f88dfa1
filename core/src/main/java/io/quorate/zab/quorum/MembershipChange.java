package io.quorate.zab.quorum;

import io.quorate.model.ErrorCode;
import io.quorate.model.ServerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Computes the new configuration for a reconfig request, from a complete member list or from joining and leaving
/// servers.
public final class MembershipChange {
    private MembershipChange() {}

    /// The reconfig request is rejected with an error code.
    public static final class Refused extends Exception {
        private final ErrorCode error;

        public Refused(ErrorCode error, String reason) {
            super(reason);
            this.error = error;
        }

        public ErrorCode error() {
            return error;
        }
    }

    /// @param lines configuration lines, separated by commas or newlines
    /// @param aloneIsStandalone whether a single participant would run standalone
    public static EnsembleConfig fromMemberList(String lines, boolean aloneIsStandalone)
            throws MalformedConfigException, Refused {
        EnsembleConfig config = ConfigLines.parse(lines.replace(',', '\n'));
        String problem = config.objection(aloneIsStandalone);
        if (problem != null) {
            // ZooKeeper returns this error code here.
            throw new Refused(ErrorCode.MARSHALLING_ERROR, problem);
        }
        return config;
    }

    /// @param joining comma-separated `server.<id>=<specification>` entries; the prefix `server.` is optional. An
    /// entry for an existing member changes its role or address
    /// @param leaving comma-separated server ids; ids of non-members are ignored
    public static EnsembleConfig of(EnsembleConfig from, @Nullable String joining, @Nullable String leaving)
            throws MalformedConfigException, Refused {
        if (from.groups() != null) {
            throw new Refused(
                    ErrorCode.BAD_ARGUMENTS, "an ensemble with groups or weights needs the complete new member list");
        }
        SortedMap<ServerId, Member> members = new TreeMap<>(from.members());
        for (String id : parts(leaving)) {
            members.remove(new ServerId(number(id)));
        }
        for (String joiner : parts(joining)) {
            Member member = parseJoiningServer(joiner);
            members.remove(member.server());
            checkAddresses(member, members);
            members.put(member.server(), member);
        }
        return new EnsembleConfig(members, 0);
    }

    private static List<String> parts(@Nullable String list) {
        List<String> parts = new ArrayList<>();
        for (String part : (list == null ? "" : list).split(",", -1)) {
            if (!part.isBlank()) {
                parts.add(part.strip());
            }
        }
        return parts;
    }

    private static Member parseJoiningServer(String line) throws MalformedConfigException, Refused {
        int equals = line.indexOf('=');
        if (equals < 0) {
            throw new MalformedConfigException("'" + line + "' names no server: expected server.<id>=<address>");
        }
        String key = line.substring(0, equals).strip();
        String id = key.startsWith("server.") ? key.substring("server.".length()) : key;
        Member member = ServerLine.parse(
                "server." + number(id), line.substring(equals + 1).strip());
        if (!member.hasClientAddress()) {
            throw new MalformedConfigException(
                    line + " has no client port: expected ;<clientPort> or ;;<secureClientPort> at its end");
        }
        return member;
    }

    /// ZooKeeper reports an invalid id as a marshalling error, unlike other invalid arguments.
    private static long number(String id) throws Refused {
        try {
            return Long.parseLong(id);
        } catch (NumberFormatException e) {
            throw new Refused(ErrorCode.MARSHALLING_ERROR, "'" + id + "' is not the id of a server");
        }
    }

    private static void checkAddresses(Member joiner, SortedMap<ServerId, Member> others)
            throws MalformedConfigException {
        List<String> requested = endpoints(joiner);
        for (Member other : others.values()) {
            for (String endpoint : endpoints(other)) {
                if (requested.contains(endpoint)) {
                    throw new MalformedConfigException(endpoint + " is taken by server " + other.server()
                            + ", so server " + joiner.server() + " cannot have it");
                }
            }
        }
    }

    /// The member's `host:port` endpoints, except loopback and wildcard addresses, which differ between machines.
    private static List<String> endpoints(Member member) {
        List<String> endpoints = new ArrayList<>();
        for (PeerAddress address : member.addresses()) {
            if (!isLoopbackOrWildcard(address.host())) {
                endpoints.add(address.host() + ":" + address.quorumPort());
                endpoints.add(address.host() + ":" + address.electionPort());
            }
        }
        Stream.of(member.clientAddress(), member.secureClientAddress())
                .filter(client -> client != null && !isLoopbackOrWildcard(client.substring(0, client.lastIndexOf(':'))))
                .forEach(endpoints::add);
        return endpoints;
    }

    private static boolean isLoopbackOrWildcard(String host) {
        String bare = host.toLowerCase(Locale.ROOT).replace("[", "").replace("]", "");
        return bare.equals("localhost")
                || bare.startsWith("127.")
                || bare.equals("0.0.0.0")
                || bare.equals("::")
                || bare.equals("::1")
                || bare.equals("0:0:0:0:0:0:0:0")
                || bare.equals("0:0:0:0:0:0:0:1");
    }
}

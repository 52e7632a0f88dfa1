package io.quorate.probe;

import io.quorate.client.ServerAddress;
import io.quorate.model.Zxid;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// The replies of one server to four-letter words.
///
/// @param answers by word; words that are not allowed or got no reply are missing
/// @param silence why the server did not reply at all; empty if it did
/// @param timedOut whether the reason is a timeout
/// @param refusal present if it runs, but TLS keeps it from replying
public record RunningServer(
        ServerAddress address,
        Map<String, String> answers,
        String silence,
        boolean timedOut,
        Optional<Refusal> refusal) {
    private static final int TIMEOUT_MILLIS = 3_000;

    /// Only words that change nothing.
    private static final List<String> WORDS = List.of("conf", "mntr", "envi", "hash", "hotp");

    /// ZooKeeper interprets these words as a frame length, and logs a warning.
    private static final Set<String> OURS = Set.of("hash", "hotp");

    public RunningServer {
        answers = Map.copyOf(answers);
    }

    /// A server that has not refused the client.
    public RunningServer(ServerAddress address, Map<String, String> answers, String silence) {
        this(address, answers, silence, false, Optional.empty());
    }

    /// Sends all servers every word at once; blocks until they have replied or timed out.
    public static List<RunningServer> ask(List<ServerAddress> addresses, Probe probe) throws InterruptedException {
        return ask(addresses, probe, WORDS);
    }

    /// The same, but only `srvr`: mode, version, zxid and counts.
    public static List<RunningServer> askBriefly(List<ServerAddress> addresses, Probe probe)
            throws InterruptedException {
        return ask(addresses, probe, List.of());
    }

    private static List<RunningServer> ask(List<ServerAddress> addresses, Probe probe, List<String> words)
            throws InterruptedException {
        List<RunningServer> servers = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<RunningServer>> answers = addresses.stream()
                    .map(address -> threads.submit(() -> ask(address, probe, words, TIMEOUT_MILLIS)))
                    .toList();
            for (Future<RunningServer> answer : answers) {
                servers.add(answer.get());
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
        return servers;
    }

    /// Sends one server every word; blocks until it has replied or timed out.
    public static RunningServer ask(ServerAddress address, Probe probe) {
        return ask(address, probe, WORDS, TIMEOUT_MILLIS);
    }

    /// The same, but only `srvr`.
    public static RunningServer askBriefly(ServerAddress address, Probe probe, int timeoutMillis) {
        return ask(address, probe, List.of(), timeoutMillis);
    }

    /// @param words to be sent after `srvr`
    private static RunningServer ask(ServerAddress address, Probe probe, List<String> words, int timeoutMillis) {
        Map<String, String> answers = new LinkedHashMap<>();
        try {
            answers.put("srvr", probe.srvr(address, timeoutMillis));
        } catch (RefusedException refused) {
            return new RunningServer(
                    address, Map.of(), refused.refusal().reason(), false, Optional.of(refused.refusal()));
        } catch (IOException failure) {
            String why = Objects.requireNonNullElse(failure.getMessage(), "no answer");
            return new RunningServer(
                    address, Map.of(), why, failure instanceof SocketTimeoutException, Optional.empty());
        }
        boolean quorate = answers.getOrDefault("srvr", "").contains("quorate");
        for (String word : words) {
            try {
                if (quorate || !OURS.contains(word)) {
                    answers.put(word, probe.ask(address, word, timeoutMillis));
                }
            } catch (IOException ignored) {
                // The server is stopping; its earlier replies count.
            }
        }
        answers.values().removeIf(FourLetterWord::isNotAllowed);
        return new RunningServer(address, answers, "");
    }

    /// What to do about the servers that refuse the client: one text for each kind of refusal.
    public static List<String> refusals(List<RunningServer> servers) {
        Map<Refusal, StringJoiner> names = new EnumMap<>(Refusal.class);
        for (RunningServer server : servers) {
            server.refusal.ifPresent(refusal -> names.computeIfAbsent(refusal, ignored -> new StringJoiner(", "))
                    .add(server.name()));
        }
        return names.entrySet().stream()
                .map(entry -> entry.getKey().sentences(entry.getValue().toString()))
                .toList();
    }

    /// The same server with one more reply.
    public RunningServer with(String word, String answer) {
        Map<String, String> more = new LinkedHashMap<>(answers);
        more.put(word, answer);
        return new RunningServer(address, more, silence, timedOut, refusal);
    }

    public String name() {
        return address.toString();
    }

    public boolean answersAtAll() {
        return silence.isEmpty();
    }

    public boolean refuses() {
        return refusal.isPresent();
    }

    /// Whether there is a process behind the port.
    public boolean isRunning() {
        return answersAtAll() || refuses();
    }

    public boolean allows(String word) {
        return answers.containsKey(word);
    }

    public boolean isServing() {
        return mode().isPresent();
    }

    /// `leader`, `follower`, `observer`, `standalone` or `read-only`; empty if it does not serve clients.
    public Optional<String> mode() {
        return line("srvr", "Mode: ");
    }

    public boolean is(String mode) {
        return mode().equals(Optional.of(mode));
    }

    /// Such as `3.9.6`; Quorate's servers append their own version.
    public Optional<String> version() {
        return line("srvr", "Zookeeper version: ").map(text -> text.replaceFirst("(-[0-9a-f]{40})?,.*", ""));
    }

    public Optional<Zxid> zxid() {
        return line("srvr", "Zxid: ").flatMap(text -> {
            try {
                return Optional.of(new Zxid(Long.decode(text)));
            } catch (NumberFormatException ignored) {
                return Optional.empty();
            }
        });
    }

    /// Minimum, mean and maximum in milliseconds; empty if they are unknown.
    public List<Double> latencies() {
        try {
            return line("srvr", "Latency min/avg/max: ").stream()
                    .flatMap(text -> List.of(text.split("/", -1)).stream())
                    .map(Double::valueOf)
                    .toList();
        } catch (NumberFormatException ignored) {
            return List.of();
        }
    }

    public OptionalLong outstanding() {
        return whole(line("srvr", "Outstanding: "));
    }

    /// Open connections, this one included.
    public OptionalLong connections() {
        return whole(line("srvr", "Connections: "));
    }

    /// A metric of `mntr`, by its name without `zk_`.
    public OptionalDouble metric(String key) {
        Optional<String> value = line("mntr", "zk_" + key + "\t");
        try {
            return value.isPresent() ? OptionalDouble.of(Double.parseDouble(value.get())) : OptionalDouble.empty();
        } catch (NumberFormatException ignored) {
            return OptionalDouble.empty();
        }
    }

    /// A setting from `conf`.
    public Optional<String> setting(String key) {
        return line("conf", key + "=");
    }

    public Optional<String> environment(String key) {
        return line("envi", key + "=");
    }

    public OptionalLong id() {
        return whole(setting("serverId"));
    }

    /// The members of the ensemble, from `conf`.
    public List<ServerEntry> members() {
        Map<String, String> lines = new TreeMap<>();
        answers.getOrDefault("conf", "").lines().forEach(line -> {
            int equals = line.indexOf('=');
            if (line.startsWith("server.") && equals > 0) {
                lines.put(line.substring(0, equals), line.substring(equals + 1));
            }
        });
        return ServerEntry.in(lines);
    }

    public long voters() {
        return members().stream().filter(member -> !member.observer()).count();
    }

    /// Digests of its tree, by zxid.
    public Map<String, String> digests() {
        Map<String, String> digests = new TreeMap<>();
        answers.getOrDefault("hash", "").lines().forEach(line -> {
            int colon = line.indexOf(": ");
            if (colon > 0) {
                digests.put(line.substring(0, colon), line.substring(colon + 2));
            }
        });
        return digests;
    }

    public Optional<String> line(String word, String beginning) {
        return answers.getOrDefault(word, "")
                .lines()
                .filter(line -> line.startsWith(beginning))
                .map(line -> line.substring(beginning.length()).strip())
                .findFirst();
    }

    private static OptionalLong whole(Optional<String> text) {
        try {
            return text.isPresent() ? OptionalLong.of(Long.parseLong(text.get())) : OptionalLong.empty();
        } catch (NumberFormatException ignored) {
            return OptionalLong.empty();
        }
    }
}

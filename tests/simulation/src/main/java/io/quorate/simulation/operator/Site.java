package io.quorate.simulation.operator;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The machines on which a {@link Sequence} runs. All are empty and stopped at first. Software, configuration and
/// files are changed only on a stopped server.
public interface Site {
    /// The path of the write with a number. It is easy to find in any file.
    static String pathOf(int write) {
        return "/write-" + write + "-";
    }

    /// The numbers of the writes whose paths occur in `text`.
    static Set<Integer> writesIn(CharSequence text) {
        return Pattern.compile("write-(\\d+)-")
                .matcher(text)
                .results()
                .map(match -> Integer.valueOf(match.group(1)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// What a server tells the operator to do about its wait.
    sealed interface Advice {
        /// Run `quorate recover --keep-members --allow-empty` on one of these servers.
        record Recover(List<Integer> servers) implements Advice {}

        /// Run `quorate rejoin` for these servers, which wait beside a leader.
        record Rejoin(List<Integer> servers) implements Advice {}

        /// No leader serves. Run `quorate rejoin` for the servers of all sides but one.
        record KeepOneSide(List<List<Integer>> sides) implements Advice {}
    }

    // ---- servers

    /// Whether `software` can run here on `server`, with these members.
    boolean canRun(Software software, int server, Members members);

    /// Whether clients can write to `software` here.
    default boolean takesClients(Software software) {
        return true;
    }

    void install(int server, Software software);

    /// Writes a new `zoo.cfg`, and removes any dynamic configuration.
    void configure(int server, Members members);

    /// Does nothing if the server runs, and does not wait until it serves.
    void start(int server);

    /// Returns when the process has ended. A client's write may be in flight meanwhile.
    void stop(int server, boolean kills);

    /// Starts the server, and kills it or cuts its power while it may be joining.
    void startAndInterrupt(int server);

    /// Cuts a stopped server off from the other servers, or ends that. The caller then configures it anew.
    void setCutOff(int server, boolean isCutOff);

    /// Runs `reconfig` through `server`, and returns whether that has succeeded.
    boolean reconfigure(int server, Members members);

    boolean serves(int server);

    /// Null if the server advises nothing.
    @Nullable
    Advice adviceOf(int server);

    /// Runs `quorate rejoin`, and returns false if the server refuses.
    boolean rejoin(int server);

    /// Waits until the condition holds, and returns whether it did in time.
    boolean holdsWithin(int millis, BooleanSupplier condition);

    // ---- clients

    /// Creates the znode {@link #pathOf} `write` in a new session.
    ///
    /// @return the writes that the session sees afterwards; null if the write or that read has no reply
    @Nullable
    Set<Integer> write(int server, int write);

    /// The writes that the server serves; null if it does not serve.
    @Nullable
    Set<Integer> read(int server);

    // ---- files

    /// The writes in the files of `version-2` whose names match.
    Set<Integer> writesInFiles(int server, Predicate<String> names);

    void empty(int server);

    /// Creates the file `initialize` on an empty server.
    void initialize(int server);

    /// Leaves only the files that ZooKeeper writes.
    void removeQuoratesFiles(int server);

    /// Copies `version-2`, also of a running server. The result writes the copy to an empty server.
    IntConsumer copy(int server);

    /// Runs `quorate backup`. The result runs `quorate restore` on an empty server; it is null if the backup
    /// failed.
    @Nullable
    IntConsumer backUp(int server);

    /// Runs `quorate recover`, and returns false if that refuses. The epoch is above all earlier recoveries.
    boolean recover(int server, boolean keepsMembers, boolean allowsEmpty);
}

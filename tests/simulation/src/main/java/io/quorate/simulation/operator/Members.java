package io.quorate.simulation.operator;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/// The `server.N` lines of a configuration. Without any, a server is standalone.
public record Members(List<Integer> voters, List<Integer> observers) {
    public static final Members STANDALONE = new Members(List.of(), List.of());

    public Members {
        voters = voters.stream().sorted().toList();
        observers = observers.stream().sorted().toList();
    }

    public List<Integer> all() {
        return Stream.concat(voters.stream(), observers.stream()).toList();
    }

    boolean isMajority(Collection<Integer> servers) {
        return 2 * voters.stream().filter(servers::contains).count() > voters.size();
    }

    public Members withVoter(int server) {
        return new Members(Stream.concat(voters.stream(), Stream.of(server)).toList(), observers);
    }

    public Members withObserver(int server) {
        return new Members(
                voters, Stream.concat(observers.stream(), Stream.of(server)).toList());
    }

    Members without(int server) {
        return new Members(
                voters.stream().filter(other -> other != server).toList(),
                observers.stream().filter(other -> other != server).toList());
    }
}

package io.quorate.test.server;

import java.io.Closeable;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;

/// An ensemble that takes commands as lines of text: from the control port, and from a test whose class loader shares
/// only the JDK's types with this one. Any thread may call it.
public final class Commands implements UnaryOperator<String>, Closeable {
    static final String HELP = """
              connect-string [SERVER]  the addresses of all servers, or of one
              secure-connect-string    the same for TLS
              expire SESSION           end a session as if its timeout had passed
              drop SESSION             close its connection
              server-of SESSION        the server to which it is connected, or 0
              delay TIME               replies and events arrive late (200ms, 30s, 5m, 2h, 1d)
              reorder TIME             requests arrive up to TIME late, so clients overtake each other
              lose PROBABILITY         close a connection instead of replying (0 to 1)
              lose-requests PROBABILITY  close it before the request arrives
              lose-next-write-reply    carry out the next write, and close its connection
              slow-disk TIME           each flush takes TIME
              cut                      nothing passes between clients and servers
              partition SERVER...      these servers cannot reach the others
              heal                     end all of the faults above, and freeze
              leader                   the number of the leader, or 0
              kill SERVER              crash a server
              restart [SERVER]         restart one server or all, with the same data and ports
              reset                    delete all znodes, sessions and faults
              advance TIME             let time pass for the servers at once
              freeze                   stop their clock
              seed                     the seed of the random faults, or 0 if there were none
            """;

    private final Ensemble ensemble;

    /// Starts the ensemble.
    ///
    /// @param options those of `quorate test-server`
    public Commands(List<String> options) {
        this(EnsembleOptions.parse(options));
    }

    Commands(EnsembleOptions options) {
        ensemble = Ensemble.start(options);
    }

    /// @return the result; empty if the command has none
    /// @throws IllegalArgumentException if the command is wrong
    /// @throws IllegalStateException if the ensemble cannot carry it out
    @Override
    public String apply(String line) {
        return String.valueOf(answer(line));
    }

    /// The same as a string or a number.
    Object answer(String line) {
        String[] words = line.strip().split("\\s+", -1);
        String argument = words[words.length - 1];
        String form = words[0] + " _".repeat(words.length - 1);
        return switch (form) {
            case "connect-string" -> ensemble.connectString();
            case "connect-string _" -> ensemble.connectString(Words.server(argument));
            case "secure-connect-string" -> ensemble.secureConnectString();
            case "server-of _" -> ensemble.serverOf(Words.number(argument));
            case "leader" -> ensemble.leader();
            // Too long for the numbers of JavaScript.
            case "seed" -> String.valueOf(ensemble.seed());
            default -> {
                if (form.startsWith("partition _")) {
                    ensemble.partition(
                            Arrays.stream(words).skip(1).mapToInt(Words::server).toArray());
                } else {
                    carryOut(words[0], form, argument);
                }
                yield "";
            }
        };
    }

    private void carryOut(String name, String form, String argument) {
        switch (form) {
            case "expire _" -> ensemble.expire(Words.number(argument));
            case "drop _" -> ensemble.drop(Words.number(argument));
            case "delay _" -> ensemble.change(faults -> faults.delay(Words.time(argument)));
            case "reorder _" -> ensemble.change(faults -> faults.reorder(Words.time(argument)));
            case "lose _" -> ensemble.change(faults -> faults.loseReplies(Words.probability(argument)));
            case "lose-requests _" -> ensemble.change(faults -> faults.loseRequests(Words.probability(argument)));
            case "lose-next-write-reply" -> ensemble.change(Faults::loseNextWriteReply);
            case "slow-disk _" -> ensemble.change(faults -> faults.slowDisk(Words.time(argument)));
            case "cut" -> ensemble.cut();
            case "heal" -> ensemble.heal();
            case "kill _" -> ensemble.kill(Words.server(argument));
            case "restart _" -> ensemble.restart(Words.server(argument));
            case "restart" -> ensemble.restart();
            case "reset" -> ensemble.reset();
            case "advance _" -> ensemble.advance(Words.time(argument));
            case "freeze" -> ensemble.freeze();
            default -> throw new IllegalArgumentException(usage(name));
        }
    }

    private static String usage(String name) {
        return HELP.lines()
                .map(String::strip)
                .filter(line -> line.startsWith(name + " "))
                .map(line -> "wrong number of arguments; expected " + line.substring(0, line.indexOf("  ")))
                .findFirst()
                .orElse("there is no command '" + name + "'; quorate test-server --help lists them");
    }

    /// Returns when the thread and the ports are gone.
    @Override
    public void close() {
        ensemble.close();
    }
}

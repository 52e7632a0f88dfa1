package io.quorate.acceptance.released;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/// Prints a listing of a release for `record-release`, with the code that lists today's build in tests.
///
///     api JAR...
///     json SOURCE < TEXT
///     server QUESTIONS CLIENT_PORT ADMIN_PORT TOKEN
///     commands QUESTIONS CLIENT_PORT HOME DIRECTORY
///     exits QUESTIONS CLIENT_PORT HOME DIRECTORY
final class ListingMain {
    private ListingMain() {}

    static void main(String[] arguments) throws IOException, InterruptedException {
        listing(List.of(arguments)).forEach(System.out::println);
    }

    private static Collection<String> listing(List<String> words) throws IOException, InterruptedException {
        String kind = words.getFirst();
        if (kind.equals("api")) {
            return ApiListing.of(words.stream().skip(1).map(Path::of).toList()).lines();
        }
        if (kind.equals("json")) {
            return new TreeSet<>(
                    JsonFields.of(words.get(1), new String(System.in.readAllBytes(), StandardCharsets.UTF_8)));
        }
        Queries queries = new Queries(Path.of(words.get(1)));
        int clientPort = Integer.parseInt(words.get(2));
        if (kind.equals("server")) {
            return new ServerListing(clientPort, Integer.parseInt(words.get(3)), words.get(4), queries).ask();
        }
        var commands = new CommandListing(
                Path.of(words.get(3)),
                Path.of(words.get(4)),
                clientPort,
                queries,
                command -> command.with("SERVER_JVMFLAGS", "-XX:TieredStopAtLevel=1"));
        if (kind.equals("exits")) {
            return commands.ofInvocations("exits");
        }
        var lines = new TreeSet<>(commands.ofInvocations("invocations"));
        lines.addAll(commands.ofShell());
        return lines;
    }
}

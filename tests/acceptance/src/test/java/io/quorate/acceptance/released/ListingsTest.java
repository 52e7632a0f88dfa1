package io.quorate.acceptance.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Javac;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The comparisons with releases find breaks, and their lists leave nothing out.
final class ListingsTest {
    /// The shell cannot run these between two other commands, or they print no JSON.
    private static final Set<String> INTERACTIVE =
            Set.of("edit", "watch", "connect", "close", "redo", "help", "quit", "exit");

    /// How the console's pages name a route: `get('news')`, `request('PUT', 'acl'`.
    private static final Pattern CONSOLE_ROUTE =
            Pattern.compile("(?:(?<![.\\w])get\\(|request\\w*\\('(\\w+)', )'(\\w+)'");

    @TempDir
    Path directory;

    private ApiListing compile(String name, String client, String behind) throws IOException {
        Path classes = Files.createDirectories(directory.resolve(name));
        Path first = Files.writeString(classes.resolve("Door.java"), "package io.quorate.client;" + client);
        Path second = Files.writeString(classes.resolve("Behind.java"), "package io.quorate.model;" + behind);
        Javac.compile("-cp", classes, "-d", classes, first, second);
        return ApiListing.of(List.of(classes));
    }

    @Test
    void breaksOfTheApiAreFoundInEveryReachableType() throws IOException {
        ApiListing before = compile("before", """
                public interface Door {
                    java.util.List<io.quorate.model.Behind> all();
                    void relaxed();
                }""", """
                public class Behind {
                    public record Part(int size) {}
                    public enum Kind { OLD, KEPT }
                    public void hidden() {}
                    public void throwing() {}
                    public java.util.List<String> names() { return null; }
                    public static void main(String[] arguments) {}
                }""");
        ApiListing after = compile("after", """
                public interface Door {
                    java.util.List<io.quorate.model.Behind> all();
                    default void relaxed() {}
                    default void offered() {}
                    void required();
                }""", """
                public final class Behind {
                    public record Part(int size, int more) {}
                    public enum Kind { KEPT, NEW }
                    protected void hidden() {}
                    public void throwing() throws Exception {}
                    public java.util.List<Long> names() { return null; }
                }""");

        assertThat(before.breaks(before.lines())).isEmpty();
        assertThat(after.breaks(before.lines()))
                .containsExactlyInAnyOrder(
                        "io/quorate/client/Door required ()V must now be implemented",
                        "io/quorate/model/Behind class is now final",
                        "io/quorate/model/Behind hidden ()V is now protected",
                        "io/quorate/model/Behind throwing ()V",
                        "io/quorate/model/Behind names ()Ljava/util/List<Ljava/lang/String;>;",
                        "io/quorate/model/Behind static main ([Ljava/lang/String;)V",
                        "io/quorate/model/Behind$Part <init> (I)V",
                        "io/quorate/model/Behind$Kind static OLD Lio/quorate/model/Behind$Kind;");
    }

    @Test
    void anInnerTypeThatBecomesReachableIsFound() throws IOException {
        String behind = "public class Behind { public record Part() {} }";
        ApiListing before = compile("before", "public interface Door {}", behind);
        ApiListing after = compile("after", """
                public interface Door {
                    record Promised() {}
                    io.quorate.model.Behind open();
                }""", behind);

        assertThat(after.newInnerTypes(after.lines())).isEmpty();
        assertThat(after.newInnerTypes(before.lines()))
                .containsExactly(
                        "io/quorate/model/Behind, through io/quorate/client/Door open ()Lio/quorate/model/Behind;"
                                + " | abstract",
                        "io/quorate/model/Behind$Part, through its outer or sealed type");
    }

    @Test
    void aJsonFieldMustKeepItsNameAndType() throws IOException {
        List<String> before = JsonFields.of("x", """
                {"rows": [{"gone": 1, "count": 2, "unset": null}], "0x1f": {"kept": true}}""");
        List<String> after = JsonFields.of("x", """
                {"rows": [{"count": "2", "unset": 3, "new": 4}], "0x20": {"kept": false}}""");

        assertThat(JsonFields.missing(before, after))
                .containsExactly("x $.rows[].gone number", "x $.rows[].count number");
    }

    @Test
    void everyReleasedCommandIsRun() throws IOException {
        Release release = Release.last();
        String run = release.text("invocations.txt") + release.text("exits.txt");
        for (Options command : release.options("quorate")) {
            assertThat(run).as("%s", release).contains(command.line() + " ");
            if (command.options().stream().anyMatch(option -> option.endsWith("-json"))) {
                assertThat(run).containsPattern(command.line() + " .*-json.* \\$");
            }
        }
        assertThat(release.lines("files.txt"))
                .filteredOn(file -> file.startsWith("bin/zk") && !file.equals("bin/zkEnv.sh"))
                .allMatch(script -> run.contains(script.substring("bin/".length())));
        List<String> typed = Release.QUERIES.in("shell").stream()
                .map(line -> line.split(" ", 2)[0])
                .toList();
        assertThat(release.options("shell"))
                .map(command -> command.words().getFirst())
                .allMatch(name -> typed.contains(name) || INTERACTIVE.contains(name));
    }

    /// So the next release is recorded with all of them.
    @Test
    void everyRouteThatTheConsolesPagesUseIsRequested() throws IOException {
        Path pages = Archive.CHECKOUT.resolve("cli/console/src/main/resources/console");
        List<MatchResult> routes = new ArrayList<>();
        try (Stream<Path> files = Files.walk(pages)) {
            for (Path script :
                    files.filter(file -> file.toString().endsWith(".js")).toList()) {
                routes.addAll(CONSOLE_ROUTE
                        .matcher(Files.readString(script))
                        .results()
                        .toList());
            }
        }

        assertThat(Release.QUERIES.in("requests"))
                .map(request -> request.replaceFirst("^(\\w+ [^? ]*).*", "$1"))
                .containsAll(routes.stream()
                        .map(route ->
                                (route.group(1) == null ? "GET" : route.group(1)) + " /console/api/" + route.group(2))
                        .toList());
        assertThat(routes).isNotEmpty();
    }

    @Test
    void intendedBreaksAreRecordedLines() throws IOException {
        Release release = Release.last();

        assertThat(recorded(release))
                .containsAll(release.breaks().stream()
                        .map(line -> line.replaceFirst(" is now \\w+$", ""))
                        .toList());
    }

    @Test
    void theLastRecordedReleaseHasItsCommit() throws IOException {
        ReleaseBuild build = ReleaseBuild.last();

        assertThat(build.version()).isEqualTo(Release.last().toString());
        assertThat(build.commit()).matches("\\p{XDigit}{40}");
    }

    private static List<String> recorded(Release release) throws IOException {
        List<String> lines = new ArrayList<>();
        release.lines("api.txt").forEach(line -> lines.add(line.split(" \\| ", 2)[0]));
        release.lines("server.txt").forEach(line -> lines.add(line.split(" ", 2)[1]));
        lines.addAll(release.lines("invocations.txt"));
        lines.addAll(release.lines("exits.txt"));
        lines.addAll(release.lines("files.txt"));
        lines.addAll(release.lines("settings.txt"));
        return lines;
    }
}

package io.quorate.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.ClientSettings;
import io.quorate.command.AtApacheServer;
import io.quorate.shell.commands.Commands;
import io.quorate.shell.session.ShellSession;
import io.quorate.shell.session.ShellStyle;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The commands that `quorate shell` has of its own, at Apache's server.
@Timeout(120)
final class OwnCommandsTest extends AtApacheServer {
    /// Nobody knows the password.
    private static final String OTHERS = "digest:other:Jq7wMyA/w2Vd5WIDAKdu4OIIFEQ=:cdrwa";

    private static final int INCOMPLETE = 3;

    private Outcome run(String... words) throws Exception {
        return Outcome.ofQuorate(server.address(), words);
    }

    private String out(String... words) throws Exception {
        Outcome outcome = run(words);
        assertThat(outcome.exitCode()).as(outcome.err()).isZero();
        return outcome.out();
    }

    private String error(int exitCode, String... words) throws Exception {
        Outcome outcome = run(words);
        assertThat(outcome.exitCode()).as(outcome.out() + outcome.err()).isEqualTo(exitCode);
        return outcome.err();
    }

    @Test
    void nothingIsLostForWantOfQuotes() throws Exception {
        assertThat(error(1, "create", "/greeting", "good", "morning")).contains("create /greeting 'good morning'");
        assertThat(error(1, "ls", "/greeting")).contains("no znode /greeting");
        assertThat(out("create", "/greeting", "hello")).isEmpty();
        assertThat(error(1, "set", "/greeting", "it's", "late")).contains("set /greeting 'it'\\''s late'");
        assertThat(error(1, "tree", "/", "greeting")).contains("Too many arguments: greeting");
        assertThat(out("get", "/greeting")).isEqualTo("hello\n");
    }

    @Test
    void allNamedZnodesAreDeleted() throws Exception {
        out("put", "/a/b/c", "");
        out("touch", "/d", "/e");
        assertThat(error(1, "rm", "/d", "/none", "/a", "/e")).isEqualTo("""
                Deleted /d
                There is no znode /none.
                /a has children. `rm -r /a` deletes them too.
                Deleted /e
                """);
        assertThat(run("rm", "-r", "/a").err()).isEqualTo("Deleted 3 znodes\n");
        assertThat(out("rm", "-f", "/a")).isEmpty();
        assertThat(out("ls")).isEqualTo("zookeeper\n");
    }

    @Test
    void aMissingParentIsNamed() throws Exception {
        out("create", "/a");
        assertThat(error(1, "create", "/a/b/c/d"))
                .contains("parent /a/b does not exist")
                .contains("create -p");
        out("create", "-p", "/a/b/c/d", "data");
        assertThat(out("cat", "/a/b/c/d")).isEqualTo("data");
    }

    @Test
    void dataComeFromAWordOrAFile() throws Exception {
        Path file = Files.writeString(directory.resolve("data"), "one\ntwo\n");
        out("create", "/a", "@data");
        assertThat(out("cat", "/a")).isEqualTo("@data");
        out("set", "/a", "-f", file.toString());
        assertThat(out("cat", "/a")).isEqualTo("one\ntwo\n");
        out("set", "/a", "--", "-f");
        assertThat(out("cat", "/a")).isEqualTo("-f");
        assertThat(error(1, "set", "/a", "-f", "/no/such/file"))
                .contains("/no/such/file")
                .contains("does not exist");
        assertThat(error(1, "set", "/a")).contains("set /a ''");
    }

    @Test
    void aWriteCanDependOnTheVersion() throws Exception {
        out("create", "/a", "0");
        out("set", "-v", "0", "/a", "1");
        assertThat(error(1, "set", "-v", "0", "/a", "2")).contains("/a has version 1, not 0");
        assertThat(error(1, "rm", "-v", "0", "/a")).contains("/a has version 1, not 0");
        assertThat(out("get", "/a")).isEqualTo("1\n");
    }

    @Test
    void aTransactionIsAppliedAsAWhole() throws Exception {
        out("txn", "create /a 'two words'", "create -s /a/n- x", "check -v 0 /a");
        assertThat(out("get", "/a")).isEqualTo("two words\n");
        assertThat(error(1, "txn", "set /a changed", "rm -v 5 /a/n-0000000000"))
                .contains("Nothing was changed")
                .contains("`rm -v 5 /a/n-0000000000` failed");
        assertThat(out("get", "/a")).isEqualTo("two words\n");
        assertThat(error(1, "txn", "ls /a")).contains("expected create, set, rm or check");
    }

    @Test
    void whatCannotBeReadIsLeftOutAndReported() throws Exception {
        out("put", "/app/a/secret/deep", "x");
        out("put", "/app/b", "x");
        out("setAcl", "/app/a/secret", OTHERS);
        String file = directory.resolve("app.json").toString();
        assertThat(run("tree", "/app").out()).endsWith("└── b\n");
        assertThat(run("find", "/app", "*").out()).endsWith("/app/b\n");
        for (List<String> words : List.of(
                List.of("tree", "/app"),
                List.of("du", "/app"),
                List.of("find", "/app", "*"),
                List.of("grep", "x", "/app"),
                List.of("ls", "-R", "/app"),
                List.of("get", "-R", "/app"),
                List.of("cp", "/app", "/copy"),
                List.of("export", "/app", file))) {
            assertThat(error(INCOMPLETE, words.toArray(new String[0])))
                    .as(words.toString())
                    .contains("/app/a/secret: no permission");
        }
        assertThat(out("ls", "-R", "/copy")).isEqualTo("/copy\n/copy/a\n/copy/b\n");
        out("import", file, "/imported");
        assertThat(error(1, "mv", "/app", "/moved")).contains("Nothing was moved");
        assertThat(error(INCOMPLETE, "rm", "-r", "/app")).contains("/app/a: it still has children");
        assertThat(run("ls", "/app").out()).isEqualTo("a\n");
    }

    @Test
    void aMirrorIsEqualAndKeepsWhatItCannotCompare() throws Exception {
        out("put", "/from/a/1", "x");
        out("put", "/from/b", "new");
        out("put", "/to/b", "old");
        out("put", "/to/b/gone/deep", "");
        out("put", "/to/c/gone", "");
        String elsewhere = server.address() + "/to";
        assertThat(run("mirror", "/from", elsewhere).err()).startsWith("Created 2, changed 1, deleted 4\n");
        assertThat(out("diff", "/from", server.address(), "/to")).isEmpty();
        assertThat(out("diff", "/from", "/to")).isEmpty();

        out("setAcl", "/from/a", OTHERS);
        assertThat(error(INCOMPLETE, "mirror", "/from", elsewhere)).contains("/to/a: it was not deleted");
        assertThat(out("ls", "-R", "/to")).isEqualTo("/to\n/to/a\n/to/a/1\n/to/b\n");
        assertThat(error(1, "mirror", "/from", server.address())).contains("contains the other");
    }

    @Test
    void aCopyGoesToAnotherEnsembleButNotIntoItself() throws Exception {
        out("put", "/a/1", "x");
        out("create", "-c", "/b");
        assertThat(run("cp", "/a", server.address() + "/b/copy").err()).startsWith("Copied 2 znodes\n");
        assertThat(out("get", "/b/copy/1")).isEqualTo("x\n");
        assertThat(error(1, "cp", "/a", "/a/copy")).contains("is /a itself or below it");
        assertThat(error(1, "cp", "/a", server.address() + "/a/copy")).contains("is /a itself or below it");
    }

    @Test
    void anAclTakesAHashAndNotAPassword() throws Exception {
        out("create", "/a");
        assertThat(error(1, "setAcl", "/a", "digest:user:password:cdrwa,world:anyone:cdrwa"))
                .contains("digest:user:tpUq/4Pn5A64fVZyQ0gOJ8ZWqkY=:cdrwa");
        assertThat(error(1, "setAcl", "/a", "world:anyone:rx")).contains("world:anyone:cdrwa");
        assertThat(error(1, "addauth", "digest")).contains("USER:PASSWORD");
        out("setAcl", "-R", "/a", "world:anyone:ra", "ip:127.0.0.1:cdrwa");
        assertThat(out("getAcl", "/a")).isEqualTo("world:anyone:ra\nip:127.0.0.1:cdrwa\n");
    }

    @Test
    void programsGetObjectsAndErrorsToo() throws Exception {
        Path binary = Files.write(directory.resolve("binary"), new byte[] {(byte) 0xff, 0});
        assertThat(out("--output", "json", "put", "/a", "-f", binary.toString()))
                .startsWith("{\"path\":\"/a\",\"stat\":{");
        assertThat(out("--output", "json", "get", "/a")).startsWith("{\"path\":\"/a\",\"base64\":\"/wA=\",\"stat\":{");
        assertThat(out("--output", "json", "ls", "-l", "/")).startsWith("{\"path\":\"/a\",\"stat\":{");
        Outcome missing = run("--output", "json", "get", "/none");
        assertThat(missing)
                .isEqualTo(new Outcome(
                        "",
                        "{\"error\":\"NO_NODE\",\"path\":\"/none\",\"message\":\"There is no znode /none.\"}\n",
                        1));
    }

    @Test
    void childrenAreSortedBySizeAndTime() throws Exception {
        out("create", "/a", "1");
        out("create", "/b", "333");
        out("create", "/c", "22");
        assertThat(out("ls", "-lS", "/").lines().map(line -> line.replaceAll(".* ", "")))
                .containsExactly("name", "b", "c", "a", "zookeeper");
        assertThat(out("ls", "-r", "/")).isEqualTo("zookeeper\nc\nb\na\n");
    }

    /// The shell of a person: questions are asked, and an interrupted command takes its watch with it.
    @Test
    void aPersonIsAskedAndCanInterrupt() throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream printed = new PrintStream(out, true, StandardCharsets.UTF_8);
        List<String> questions = new ArrayList<>();
        try (ShellSession shell = new ShellSession(ShellStyle.QUORATE, ClientSettings::of, printed, printed)) {
            shell.connect(server.address());
            shell.useTerminal(question -> {
                questions.add(question);
                return "no";
            });
            assertThat(Commands.type("put /a/b \"\u001b[31mred\"", shell)).isZero();
            assertThat(Commands.type("get /a/b", shell)).isZero();
            assertThat(out.toString(StandardCharsets.UTF_8)).endsWith("\\x1b[31mred\n");
            assertThat(Commands.type("rm -r /a", shell)).isZero();
            assertThat(questions).containsExactly("Delete /a and 1 znode below it? [y/N] ");

            assertThat(Commands.type("stat /a/b", shell)).isZero();

            Thread person = Thread.currentThread();
            Thread writer = Thread.ofVirtual().start(() -> {
                try {
                    while (!out.toString(StandardCharsets.UTF_8).contains("data changed")) {
                        out("set", "/a/b", "x");
                    }
                } catch (Exception e) {
                    throw new IllegalStateException(e);
                } finally {
                    person.interrupt();
                }
            });
            assertThat(isInterrupted("watch /a", shell)).isTrue();
            writer.join();
            assertThat(Commands.type("removewatches /a", shell)).isEqualTo(1);
            assertThat(out.toString(StandardCharsets.UTF_8)).endsWith("There is no such watch on /a.\n");
        }
    }

    private static boolean isInterrupted(String line, ShellSession shell) {
        try {
            return Commands.type(line, shell) < 0;
        } catch (InterruptedException _) {
            return true;
        }
    }
}

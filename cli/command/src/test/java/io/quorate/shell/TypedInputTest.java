package io.quorate.shell;

import static io.quorate.shell.session.ShellStyle.QUORATE;
import static io.quorate.shell.session.ShellStyle.ZOOKEEPER;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.apache.ApacheServer;
import io.quorate.client.ClientSettings;
import io.quorate.command.Credentials;
import io.quorate.shell.session.CommandHistory;
import io.quorate.shell.session.ShellSession;
import io.quorate.shell.session.ShellStyle;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Commands that are almost right, in both shells: each does what was meant, or changes nothing. The tests share a
/// server, and each has its own znodes.
@Timeout(60)
final class TypedInputTest {
    @AutoClose
    private static ApacheServer server;

    @TempDir
    private Path directory;

    @BeforeAll
    static void start(@TempDir Path data) {
        server = new ApacheServer(data);
    }

    private static Outcome run(String... words) throws Exception {
        return Outcome.ofQuorate(server.address(), words);
    }

    private static String out(String... words) throws Exception {
        Outcome outcome = run(words);
        assertThat(outcome.exitCode()).as(outcome.err()).isZero();
        return outcome.out();
    }

    private static Outcome pipe(ShellStyle style, String lines) throws Exception {
        return pipe(style, lines.getBytes(UTF_8), UTF_8);
    }

    private static Outcome pipe(ShellStyle style, byte[] lines, Charset usual) throws Exception {
        return Outcome.ofBytes(lines, usual, (out, err) -> {
            ShellSession shell = new ShellSession(style, ClientSettings::of, out, err);
            shell.connect(server.address());
            return shell;
        });
    }

    private static String refused(ShellStyle style, String line) throws Exception {
        Outcome outcome = pipe(style, line);
        assertThat(outcome.exitCode()).as(line).isEqualTo(1);
        return outcome.err();
    }

    private static String advice(String message, String regex) {
        return Pattern.compile(regex)
                .matcher(message)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError(message))
                .group(1);
    }

    @ParameterizedTest
    @EnumSource
    void aChangeWithAnArgumentThatWouldBeDroppedChangesNothing(ShellStyle style) throws Exception {
        String top = "/dropped-" + style;
        out("put", top + "/a", "old");
        String before = out("--json", "get", "-R", top);
        for (String line : """
                delete @/a 3
                set @/a good morning
                set @/a new 3
                set @/a {"a": 1}
                set -b @/a ab-_cd_-
                create @/b good morning
                create @/b data world:anyone:r more
                setAcl @/a world:anyone:r more
                setAcl @/a world:anyone:r,admin
                setAcl @/a world:anyone:CDRWA
                setquota -n 5 @ @/a
                cp @/a @/b @/c
                """.replace("@", top).lines().toList()) {
            refused(style, line);
        }
        assertThat(out("--json", "get", "-R", top)).isEqualTo(before);
        assertThat(out("ls", "/zookeeper/quota")).isEmpty();
    }

    @Test
    void zkCliDeletesNoSubtreeForAnUnquotedBlankAndUsesAllEntriesOfAnAcl() throws Exception {
        out("put", "/orders/1", "");
        assertThat(refused(ZOOKEEPER, "deleteall /orders old")).contains("Too many arguments: old");
        assertThat(pipe(ZOOKEEPER, "setAcl /orders/1 world:anyone:r ip:127.0.0.1:a")
                        .exitCode())
                .isZero();
        assertThat(out("getAcl", "/orders/1")).isEqualTo("world:anyone:r\nip:127.0.0.1:a\n");
    }

    @Test
    void flagsAreUsedOrRefused() throws Exception {
        out("put", "/flags/a", "");
        for (String line : List.of("get -R -w /flags", "ls -R -w /flags", "ls -l -w /flags", "get -x -b /flags")) {
            assertThat(refused(QUORATE, line)).contains("exclude each other");
        }
        assertThat(refused(QUORATE, "set -p -v 3 /flags/gone new")).contains("no znode /flags/gone");
        assertThat(pipe(ZOOKEEPER, "ls -R -w /flags\ncreate /flags/a/b\nls /flags")
                        .out())
                .contains("NodeChildrenChanged path:/flags/a ");
    }

    @Test
    void optionsAreUsedOrRefused() throws Exception {
        assertThat(run("--auth", "a:1", "--auth", "b:2", "whoami").err()).contains("--auth is given twice");
        assertThat(run("--json=false", "ls").err()).contains("--json takes no value");
        assertThat(new ShellOptions(ZOOKEEPER, Map.of(), "-server=zk1:2181", "ls").has(ShellOptions.Option.SERVER))
                .isTrue();
        for (String option : List.of("-server", "-server:zk1:2181")) {
            assertThatThrownBy(() -> new ShellOptions(ZOOKEEPER, Map.of(), option))
                    .hasMessageContaining(option);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aPasswordInAnAclIsRefusedAndTheAdvisedEntryWorks(ShellStyle style) throws Exception {
        String path = "/password-" + style;
        for (String password :
                List.of("password", "a:b", "", "0123456789abcdef".repeat(2), "0123456789abcdef".repeat(4))) {
            String create = "create " + path + " secret ";
            String entry = advice(refused(style, create + "digest:user:" + password + ":cdrwa"), "write (.*)");
            assertThat(pipe(style, create + entry).exitCode()).isZero();
            assertThat(out("--auth", "user:" + password, "cat", path)).isEqualTo("secret");
            out("rm", path);
        }
        assertThat(refused(style, "setAcl /zookeeper/none digest:user:x:r")).contains("`getAcl` shows x");
    }

    @Test
    void aLineWithAPasswordInAnAclIsKeptOutOfTheHistory() {
        assertThat(CommandHistory.hasCredentials("setAcl /a digest:user:password:cdrwa"))
                .isTrue();
        assertThat(CommandHistory.hasCredentials("setAcl /a auth:user:password:cdrwa"))
                .isTrue();
        assertThat(CommandHistory.hasCredentials("setAcl /a auth::cdrwa,digest:" + Credentials.digestId("a:b") + ":r"))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a b", "it's $HOME", "\"a\" 'b' \\\\ *"})
    void adviceDeletesTheZnodeThatWasMeant(String name) throws Exception {
        String top = "/advice" + name.length();
        String path = top + "/" + name;
        out("put", top + "/a/other", "");

        out("put", path + "/1", "");
        String typed = '"' + path.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
        pipe(QUORATE, advice(refused(QUORATE, "rm " + typed), "`(.*)`"));
        assertThat(out("ls", top)).isEqualTo("a\n");

        out("put", path + "/1", "");
        Process shell = new ProcessBuilder(
                        "sh", "-c", "printf '%s\\n' " + advice(run("rm", path).err(), "`(.*)`"))
                .start();
        out(new String(shell.getInputStream().readAllBytes(), UTF_8).split("\n", 0));
        assertThat(out("ls", top)).isEqualTo("a\n");
    }

    @Test
    void adviceOnQuotesKeepsTheFlagsAndTheAcl() throws Exception {
        assertThat(refused(QUORATE, "create -e \"/a b\" it's late auth::r"))
                .endsWith(": create -e '/a b' \"it's late\" auth::r\n");
    }

    @Test
    void aFailedCreateLeavesNoParents() throws Exception {
        refused(QUORATE, "create -p /parents/a/b data unknown:scheme:r");
        assertThat(out("ls", "/")).doesNotContain("parents");
        assertThat(Outcome.ofQuorate(server.address() + "/parents/root", "create", "-p", "-s", "/a/n-")
                        .err())
                .isEqualTo("Created /a/n-0000000000\n");
    }

    @Test
    void messagesNameTheCause() throws Exception {
        out("put", "/causes/a", "");
        out("setAcl", "/causes", "world:anyone:r");
        for (String line : List.of("rm /causes/a", "create /causes/b", "put /causes/b/c data")) {
            assertThat(refused(QUORATE, line)).contains("`getAcl /causes` shows", "check the password");
        }
        assertThat(refused(QUORATE, "txn 'create /no/parent'")).contains("The parent of /no/parent does not exist");
        assertThat(Outcome.ofQuorate(server.address() + "/typo", "ls").err()).contains("chroot");
        assertThat(run("zk1:2181", "ls").err()).contains("--server");
        assertThat(refused(QUORATE, "addauth digest me:open sesame")).doesNotContain("sesame");
    }

    @ParameterizedTest
    @EnumSource
    void inputIsReadInItsEncodingOrRefused(ShellStyle style) throws Exception {
        String path = "/encoding-" + style;
        String create = "create " + path + " grün\\x\r\n";
        byte[] marked = ("\ufeff" + create).getBytes(UTF_8);
        for (byte[] input : List.of(create.getBytes(ISO_8859_1), marked, ("\ufeff" + create).getBytes(UTF_16LE))) {
            pipe(style, input, ISO_8859_1);
            assertThat(out("cat", path)).isEqualTo("grün\\x");
            out("rm", path);
        }
        assertThatThrownBy(() -> pipe(style, ("sync /\n" + create).getBytes(ISO_8859_1), UTF_8))
                .hasMessageContaining("Line 2 of the input is not valid");
        assertThat(run("create", path, "gr\ufffdn").err()).contains("An argument is not valid");
        assertThat(out("ls", "/")).doesNotContain(path.substring(1));
    }

    @Test
    void anUnclearSwitchForTlsSendsNoPassword() throws Exception {
        Path file = Files.writeString(directory.resolve("tls"), "zookeeper.client.secure=yes\nquorate.auth=a:b");
        assertThat(run("--client-configuration", file.toString(), "whoami").err())
                .contains("expected true or false");
    }

    @Test
    void aFileOfOperationsIsReadInItsEncodingOrRefused() throws Exception {
        Path file = Files.writeString(directory.resolve("txn"), "create /file grün", ISO_8859_1);
        assertThat(run("txn", "-f", file.toString()).err()).contains("is not valid UTF-8");
        out("txn", "-f", Files.writeString(file, "\ufeffcreate /file grün").toString());
        assertThat(out("cat", "/file")).isEqualTo("grün");
    }

    @ParameterizedTest
    @ValueSource(strings = {" a b ", "a:b:", "a,b", "\"a'b", "a\\b\\", "-a", "@a", "${a}", "grün", "密码", ""})
    void everyPasswordWorksInEveryWay(String password) throws Exception {
        String login = "user:" + password;
        String path = "/login" + password.hashCode();
        out("create", path, "secret", "digest:" + Credentials.digestId(login) + ":r");

        assertThat(out("--auth", login, "cat", path)).isEqualTo("secret");
        assertThat(out("--auth=" + login, "cat", path)).isEqualTo("secret");
        String typed = '"' + login.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
        assertThat(pipe(QUORATE, "addauth digest " + typed + "\ncat " + path).out())
                .isEqualTo("secret");

        Properties properties = new Properties();
        properties.setProperty("quorate.auth", login);
        Writer text = new StringWriter();
        properties.store(text, null);
        String line = text.toString().lines().toList().getLast();
        for (Charset charset : Stream.of(UTF_8, UTF_16LE, ISO_8859_1)
                .filter(one -> one.newEncoder().canEncode(line))
                .toList()) {
            Path file = Files.writeString(
                    directory.resolve("client.properties"),
                    (charset.equals(ISO_8859_1) ? "" : "\ufeff") + line,
                    charset);
            assertThat(out("--client-configuration", file.toString(), "cat", path))
                    .isEqualTo("secret");
        }
    }
}

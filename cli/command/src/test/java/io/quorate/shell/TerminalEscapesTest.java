package io.quorate.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.ClientSettings;
import io.quorate.client.CreateMode;
import io.quorate.command.AtApacheServer;
import io.quorate.model.Acl;
import io.quorate.model.Identity;
import io.quorate.shell.commands.Commands;
import io.quorate.shell.session.ShellSession;
import io.quorate.shell.session.ShellStyle;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jline.reader.Candidate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Paths, ACL ids and data cannot reverse, hide or forge what the shell shows on a terminal.
final class TerminalEscapesTest extends AtApacheServer {
    private static final String PATH = "/app/a\u202eb\u200bc";
    private static final String HIDDEN = "[\u202e\u200b\u2066\u001b\u009b\\x{e0041}]";

    private final ByteArrayOutputStream screen = new ByteArrayOutputStream();

    private String shown(String line, ShellSession shell) throws InterruptedException {
        screen.reset();
        Commands.type(line, shell);
        return screen.toString(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource({"QUORATE,false", "QUORATE,true", "ZOOKEEPER,false"})
    void everyCommandEscapesThem(ShellStyle style, boolean json) throws Exception {
        PrintStream terminal = new PrintStream(screen, true, StandardCharsets.UTF_8);
        try (ShellSession shell = new ShellSession(style, ClientSettings::of, terminal, terminal)) {
            shell.useTerminal(question -> {
                terminal.print(question);
                return "no";
            });
            if (json) {
                shell.printJson();
            }
            shell.connect(server.address());
            List<Acl> acl = List.of(Acl.OPEN.getFirst(), new Acl(1, new Identity("digest", "\u2066x\nforged:y")));
            byte[] data = ("x\u202e\u009b" + Character.toString(0xe0041)).getBytes(StandardCharsets.UTF_8);
            for (String path : List.of("/app", PATH, PATH + "/child")) {
                shell.await(shell.client().create(path, data, acl, CreateMode.PERSISTENT, 0));
            }
            for (String line : List.of(
                    "ls /app",
                    "ls -R /app",
                    "tree /app",
                    "du /app",
                    "find /app *",
                    "grep x /app",
                    "export /app",
                    "get -w " + PATH,
                    "delete " + PATH,
                    "create " + PATH + "/new")) {
                assertThat(shown(line, shell)).as(line).contains("\\u202e").doesNotContainPattern(HIDDEN);
            }
            assertThat(shown("getAcl /app", shell)).contains("\\u2066x\\nforged");
            assertThat(shown("set " + PATH + " fires", shell)).doesNotContainPattern(HIDDEN);
            assertThat(shown("rm -r " + PATH, shell)).doesNotContainPattern(HIDDEN);
            assertThat(new PathCandidates(shell, 60_000).of("/app/"))
                    .map(Candidate::displ)
                    .allMatch(name -> name.startsWith("a\\u202eb"));
            shell.changeZnode(PATH);
            assertThat(new PromptText(shell, false).text()).doesNotContainPattern(HIDDEN);
        }
    }
}

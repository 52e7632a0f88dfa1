package io.quorate.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.terminal.Terminal;
import org.jline.terminal.impl.DumbTerminal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The line that is being typed, and the file that remembers it.
final class TypedLineTest {
    /// The word at the cursor, which is written as `|`.
    private static TypedLine at(String line) {
        return TypedLine.parse(line.replace("|", ""), line.indexOf('|'));
    }

    @Test
    void theWordAtTheCursorIsFound() {
        assertThat(at("get /a|b").word()).isEqualTo("/ab");
        assertThat(at("get /a|b").wordCursor()).isEqualTo(2);
        assertThat(at("get |").wordIndex()).isEqualTo(1);
        assertThat(at("get | /b").words()).containsExactly("get", "", "/b");
        assertThat(at("get '/a b|").word()).isEqualTo("/a b");
        assertThat(at("get '/a b|").wordCursor()).isEqualTo(4);
        assertThat(at("set \"/a b\" x|").word()).isEqualTo("x");
        assertThat(at("|").words()).containsExactly("");
    }

    @Test
    void namesWithBlanksAreQuoted() {
        assertThat(at("get /a|").escape("/a b", true)).hasToString("\"/a b\"");
        assertThat(at("get /a|").escape("/a b/", false)).hasToString("\"/a b/");
        assertThat(at("get '/a|").escape("/a b", true)).hasToString("'/a b'");
        assertThat(at("get /a|").escape("/a \"b", true)).hasToString("'/a \"b'");
        assertThat(at("get /a|").escape("/ab", true)).hasToString("/ab");
    }

    @Test
    void historyIsKeptForItsOwnerWithoutCredentials(@TempDir Path state) throws Exception {
        Path file = HistoryFile.create(Map.of("XDG_STATE_HOME", state.toString()));
        assertThat(file).isNotNull();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        try (Terminal terminal = new DumbTerminal(new ByteArrayInputStream(new byte[0]), new ByteArrayOutputStream())) {
            HistoryFile history = new HistoryFile();
            LineReader reader = LineReaderBuilder.builder()
                    .terminal(terminal)
                    .history(history)
                    .variable(LineReader.HISTORY_FILE, file)
                    .build();
            history.attach(reader);
            history.add("get /a");
            history.add("  addauth digest me:sesame");
            history.save();
            assertThat(Files.readString(file)).contains("get /a").doesNotContain("sesame");
            Files.writeString(file, "damaged\n", StandardOpenOption.APPEND);
            history.load();
            assertThat(history.size()).isOne();
        }
    }
}

package io.quorate.shell.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

final class LineSplitterTest {
    private static List<String> split(String line) {
        return LineSplitter.split(line, ShellStyle.QUORATE);
    }

    @Test
    void quotesKeepBlanks() {
        assertThat(split("  set /a 'good  morning' \"\" ")).containsExactly("set", "/a", "good  morning", "");
        assertThat(split("set /a 'say \"no\"'")).containsExactly("set", "/a", "say \"no\"");
    }

    @Test
    void aQuoteWithinAWordIsData() {
        assertThat(split("set /a {\"x\":1}")).containsExactly("set", "/a", "{\"x\":1}");
    }

    @Test
    void onlyDoubleQuotesHaveEscapesAndOnlyTwo() {
        assertThat(split("\"it's \\\"good\\\" \\\\ C:\\new\"")).containsExactly("it's \"good\" \\ C:\\new");
        assertThat(split("'\\\\' \\\"")).containsExactly("\\\\", "\\\"");
        assertThat(LineSplitter.split("\"C:\\\\x\"", ShellStyle.ZOOKEEPER)).containsExactly("C:\\\\x");
    }

    @Test
    void aQuoteMustEndAtABlank() {
        assertThatThrownBy(() -> split("set /a 'it's good'")).hasMessageContaining("No blank after the end of a quote");
        assertThatThrownBy(() -> split("set /a 'no end")).hasMessageContaining("Quote without an end");
    }
}

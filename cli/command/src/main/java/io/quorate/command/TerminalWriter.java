package io.quorate.command;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/// Writes lines as {@link PrintableText}; line ends and tabs stay. Its escapes are valid in JSON.
public final class TerminalWriter extends Writer {
    private final Writer terminal;

    public TerminalWriter(Writer terminal) {
        this.terminal = terminal;
    }

    /// For tools whose output in a pipe or file is that of ZooKeeper's.
    public static PrintWriter ifTerminal(PrintWriter out) {
        return isTerminal() ? new PrintWriter(new TerminalWriter(out), true) : out;
    }

    /// Whether standard output is a terminal, as the start script has found.
    public static boolean isTerminal() {
        return Boolean.getBoolean("quorate.terminal");
    }

    /// Of standard output. A console of Windows has a code page, such as GBK.
    public static Charset charset() {
        return File.separatorChar == '/' ? StandardCharsets.UTF_8 : System.out.charset();
    }

    /// See no-color.org.
    public static boolean wantsColours() {
        return System.getenv().getOrDefault("NO_COLOR", "").isEmpty();
    }

    @Override
    public void write(char[] text, int offset, int length) throws IOException {
        int begin = offset;
        for (int i = offset; i < offset + length; i++) {
            if (text[i] == '\n' || text[i] == '\t' || System.lineSeparator().indexOf(text[i]) >= 0) {
                terminal.write(PrintableText.of(new String(text, begin, i - begin)) + text[i]);
                begin = i + 1;
            }
        }
        terminal.write(PrintableText.of(new String(text, begin, offset + length - begin)));
    }

    @Override
    public void flush() throws IOException {
        terminal.flush();
    }

    @Override
    public void close() throws IOException {
        terminal.close();
    }
}

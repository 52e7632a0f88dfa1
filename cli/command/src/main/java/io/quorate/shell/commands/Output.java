package io.quorate.shell.commands;

import io.quorate.admin.Fields;
import io.quorate.command.PrintableText;
import io.quorate.model.Acl;
import io.quorate.model.Stat;
import io.quorate.shell.format.AclText;
import io.quorate.shell.format.DataText;
import io.quorate.shell.format.JsonLine;
import io.quorate.shell.format.StatText;
import io.quorate.shell.session.ShellSession;
import java.util.List;

/// Prints results: as text for people and scripts, or as JSON for programs. Where ZooKeeper's command line prints
/// a result too, `zkCli.sh` uses its format.
record Output(ShellSession shell) {
    void line(String text) {
        shell.out().println(shell.isTerminal() ? PrintableText.lines(text) : text);
    }

    void result(String text, Fields json) {
        if (shell.printsJson()) {
            shell.say(json);
        } else {
            line(text);
        }
    }

    void path(String path) {
        result(path, new Fields().with("path", path));
    }

    void stat(String path, Stat stat) {
        if (shell.isZkCli()) {
            shell.out().println(StatText.forZkCli(stat));
        } else if (!shell.printsJson()) {
            line(StatText.of(path, stat, System.currentTimeMillis()));
        }
    }

    void acl(Acl entry) {
        if (shell.isZkCli()) {
            shell.out().println(AclText.forZkCli(entry, shell.isTerminal()));
        } else {
            line(AclText.of(entry, shell.isTerminal()));
        }
    }

    void names(List<String> names) {
        if (shell.isZkCli()) {
            shell.out().println(names);
        } else {
            names.forEach(this::line);
        }
    }

    /// On stderr, where scripts for `zkCli.sh` expect it.
    void created(String path) {
        if (shell.isZkCli() && !shell.printsJson()) {
            shell.err().println("Created " + path);
        } else {
            done("Created " + path, new Fields().with("path", path));
        }
    }

    /// As {@link #done}, for a change after which ZooKeeper's command line prints nothing.
    void changed(String text, Fields json) {
        if (!shell.isZkCli()) {
            done(text, json);
        }
    }

    /// The success of a command that prints nothing else.
    void silent(String path) {
        if (shell.printsJson()) {
            path(path);
        }
    }

    /// What a command has changed. The text goes to stderr, so that stdout holds results only.
    void done(String text, Fields json) {
        if (shell.printsJson()) {
            shell.say(json);
        } else {
            note(text);
        }
    }

    void note(String text) {
        shell.err().println(PrintableText.lines(text));
    }

    /// On stderr, like an error.
    void warning(String text) {
        note(shell.printsJson() ? JsonLine.of(new Fields().with("warning", text)) : text);
    }

    /// Data as stored. On a terminal control characters are shown as text, and a line end follows.
    ///
    /// @param ends whether a line end always follows, unless the shell prints raw data
    void data(byte[] data, boolean ends) {
        if (shell.isZkCli()) {
            shell.out().println(DataText.text(data));
        } else if (shell.isTerminal() && !shell.printsRaw()) {
            String text = PrintableText.lines(data);
            shell.out().print(text.endsWith("\n") && !ends ? text : text + System.lineSeparator());
        } else {
            shell.out().write(data, 0, data.length);
            if (ends && !shell.printsRaw()) {
                shell.out().println();
            }
        }
        shell.out().flush();
    }
}

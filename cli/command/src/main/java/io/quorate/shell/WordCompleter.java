package io.quorate.shell;

import io.quorate.shell.commands.Commands;
import io.quorate.shell.session.Command;
import io.quorate.shell.session.Flag;
import io.quorate.shell.session.ShellSession;
import java.util.List;
import org.jline.reader.Candidate;
import org.jline.reader.Completer;
import org.jline.reader.LineReader;
import org.jline.reader.ParsedLine;

/// Completes names of commands, their flags, and paths of znodes.
record WordCompleter(ShellSession shell) implements Completer {
    /// The user waits at the prompt meanwhile.
    private static final long REQUEST_TIMEOUT_MILLIS = 1000;

    @Override
    public void complete(LineReader reader, ParsedLine line, List<Candidate> candidates) {
        String word = line.word().substring(0, line.wordCursor());
        Command command = Commands.find(line.words().getFirst(), shell.style());
        if (line.wordIndex() == 0 || (command != null && command.name().equals("help"))) {
            for (Command each : Commands.all(shell.style())) {
                candidates.add(candidate(each.name(), each.meaning()));
            }
        } else if (command != null && word.startsWith("-")) {
            for (Flag flag : command.flags()) {
                candidates.add(candidate("-" + flag.name(), flag.meaning()));
            }
        } else if (word.startsWith("/")
                || (command != null
                        && shell.currentZnode() != null
                        && isPath(command, line.words().subList(1, line.wordIndex())))) {
            candidates.addAll(new PathCandidates(shell, REQUEST_TIMEOUT_MILLIS).of(word));
        }
    }

    private static Candidate candidate(String name, String meaning) {
        return new Candidate(name, name, null, meaning, null, null, true);
    }

    /// Whether the command's syntax expects a path after the words `before`.
    static boolean isPath(Command command, List<String> before) {
        List<String> names = command.wordNames().stream()
                .map(name -> name.replaceAll("[\\[\\]]", ""))
                .toList();
        int position = 0;
        boolean ofFlag = false;
        for (String word : before) {
            if (ofFlag || word.startsWith("-")) {
                Flag flag = ofFlag ? null : command.flag(word.substring(1));
                ofFlag = flag != null && !flag.value().isEmpty();
            } else {
                position++;
            }
        }
        // The last name may stand for many words: `path...`.
        String last = names.isEmpty() ? "" : names.getLast();
        String name = position < names.size() ? names.get(position) : last.endsWith("...") ? last : "";
        return !ofFlag && List.of("path", "from", "to").contains(name.replace("...", ""));
    }
}

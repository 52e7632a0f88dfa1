package io.quorate.acceptance.differential;

import io.quorate.acceptance.differential.ScriptRun.StepTranscript;
import io.quorate.model.OpCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Compares the transcripts of one script on the two servers.
final class Comparison {
    private static final TranscriptLine NOTHING = TranscriptLine.of("(nothing)");

    private final Map<IntendedDifference, Integer> intended = new EnumMap<>(IntendedDifference.class);
    private final Set<String> endsOfSessions = new HashSet<>();
    private @Nullable String difference;

    static Comparison of(ServerPair.Transcripts answers) {
        var comparison = new Comparison();
        comparison.compare(answers);
        return comparison;
    }

    /// The first unintended difference, with both transcripts of its step; null if there is none.
    @Nullable
    String difference() {
        return difference;
    }

    Map<IntendedDifference, Integer> intended() {
        return intended;
    }

    private void compare(ServerPair.Transcripts answers) {
        for (int i = 0; i < answers.apache().size(); i++) {
            StepTranscript apache = answers.apache().get(i);
            StepTranscript quorate = answers.quorate().get(i);
            boolean mayGoOn = compare(apache, quorate);
            if (difference != null) {
                difference = "at \"" + apache.step() + "\"\n  " + difference + "\nAPACHE\n" + shown(apache.transcript())
                        + "\nQUORATE\n" + shown(quorate.transcript());
            }
            if (!mayGoOn) {
                return;
            }
        }
    }

    private boolean compare(StepTranscript apache, StepTranscript quorate) {
        List<TranscriptLine> ones = inOrder(apache.transcript());
        List<TranscriptLine> others = inOrder(quorate.transcript());
        for (int i = 0; i < Math.max(ones.size(), others.size()); i++) {
            TranscriptLine one = at(ones, i);
            TranscriptLine other = at(others, i);
            if (one.text().equals(other.text())) {
                continue;
            }
            IntendedDifference known = IntendedDifference.between(one, other);
            if (known == null) {
                difference = one + "\n  " + other;
                return false;
            }
            intended.merge(known, 1, Integer::sum);
            if (known.consequence() == IntendedDifference.Consequence.STATES_DIFFER) {
                return false;
            }
        }
        return true;
    }

    /// ZooKeeper deletes a session's ephemeral znodes in hash order. So the events of such a txn are sorted.
    private List<TranscriptLine> inOrder(List<TranscriptLine> transcript) {
        transcript.stream()
                .filter(Comparison::isEndOfSession)
                .map(Comparison::zxidOf)
                .forEach(endsOfSessions::add);
        List<TranscriptLine> ordered = new ArrayList<>();
        List<TranscriptLine> run = new ArrayList<>();
        for (TranscriptLine one : transcript) {
            String zxid = zxidOf(one);
            boolean ofSuchATxn = one.isEvent() && endsOfSessions.contains(zxid);
            if (!run.isEmpty() && (!ofSuchATxn || !zxid.equals(zxidOf(run.getFirst())))) {
                flush(run, ordered);
            }
            (ofSuchATxn ? run : ordered).add(one);
        }
        flush(run, ordered);
        return ordered;
    }

    private static boolean isEndOfSession(TranscriptLine transcript) {
        Frame asked = transcript.asked();
        return transcript.text().startsWith("expired") || (asked != null && asked.op() == OpCode.CLOSE_SESSION);
    }

    private static void flush(List<TranscriptLine> run, List<TranscriptLine> ordered) {
        run.sort(Comparator.comparing(TranscriptLine::text));
        ordered.addAll(run);
        run.clear();
    }

    private static String zxidOf(TranscriptLine transcript) {
        int begin = transcript.text().indexOf("zxid=") + "zxid=".length();
        int end = transcript.text().indexOf(' ', begin);
        return transcript.text().substring(begin, end < 0 ? transcript.text().length() : end);
    }

    private static TranscriptLine at(List<TranscriptLine> transcript, int index) {
        return index < transcript.size() ? transcript.get(index) : NOTHING;
    }

    private static String shown(List<TranscriptLine> transcript) {
        return transcript.stream().map(one -> "    " + one).collect(Collectors.joining("\n"));
    }
}

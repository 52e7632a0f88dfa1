package io.quorate.simulation.recipe;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.recipe.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// What has happened in a run. Lines are formatted only when they are printed.
final class Journal {
    private static final int MAX_LINE_LENGTH = 300;

    private record Line(long atNanos, Object subject, Supplier<String> text) {}

    private final LongSupplier nowNanos;
    private final List<Line> lines = new ArrayList<>();

    Journal(LongSupplier nowNanos) {
        this.nowNanos = nowNanos;
    }

    /// @param text must not depend on state that changes later
    void note(Object subject, Supplier<String> text) {
        lines.add(new Line(nowNanos.getAsLong(), subject, text));
    }

    String last(int count) {
        StringBuilder all = new StringBuilder();
        for (Line line : lines.subList(Math.max(0, lines.size() - count), lines.size())) {
            String text = line.text().get();
            all.append(String.format(Locale.ROOT, "%,12.3f ms  %-9s ", line.atNanos() / 1e6, line.subject()))
                    .append(text, 0, Math.min(text.length(), MAX_LINE_LENGTH))
                    .append('\n');
        }
        return all.toString();
    }

    static String describe(Request request) {
        if (request instanceof Request.Multi multi) {
            return multi.operations().stream().map(Journal::describe).toList().toString();
        }
        boolean watches = request instanceof Request.Watchable read && read.watch();
        return request.op() + (request.path() == null ? "" : " " + request.path()) + (watches ? " with watch" : "");
    }

    static String describe(Reply reply) {
        if (reply.code() == Reply.CONNECTION_LOSS) {
            return "CONNECTION_LOSS";
        }
        return reply.body() instanceof Response.Names(List<String> names)
                ? names.toString()
                : ErrorCode.of(reply.code()).toString();
    }
}

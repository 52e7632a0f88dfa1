package io.quorate.runtime.http;

import io.quorate.admin.Fields;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/// One command of the HTTP interface.
///
/// @param names the primary name, followed by aliases
/// @param handler maps the query parameters to the reply's fields; a field `error` reports a failure
/// @param isAlwaysAnswered whether the command also works while the server is not serving clients
record Command(
        List<String> names, Function<Map<String, String>, Fields> handler, boolean isAlwaysAnswered, Access access) {
    enum Access {
        /// For probes and metric collectors: shows no path, session, client or setting.
        PROBE,
        QUERY,
        CHANGE
    }

    /// @param names separated by spaces
    private Command(String names, Access access, Supplier<Fields> answer) {
        this(List.of(names.split(" ")), ignored -> answer.get(), false, access);
    }

    static Command probe(String names, Supplier<Fields> answer) {
        return new Command(names, Access.PROBE, answer);
    }

    static Command query(String names, Supplier<Fields> answer) {
        return new Command(names, Access.QUERY, answer);
    }

    /// Creates a command that changes something and has an empty reply.
    static Command action(String names, Runnable change) {
        return new Command(names, Access.CHANGE, () -> {
            change.run();
            return new Fields();
        });
    }

    Command always() {
        return new Command(names, handler, true, access);
    }

    String name() {
        return names.getFirst();
    }

    /// Whether the command changes something. Such commands accept POST as well as GET.
    boolean isChange() {
        return access == Access.CHANGE;
    }
}

package io.quorate.runtime.http;

import io.quorate.admin.Fields;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/// One command of the HTTP interface.
///
/// @param names the primary name, followed by aliases
/// @param handler maps the query parameters to the reply's fields; a field `error` reports a failure
/// @param isAlwaysAnswered whether the command also works while the server is not serving clients
/// @param isChange whether the command changes something
record Command(
        List<String> names, Function<Map<String, String>, Fields> handler, boolean isAlwaysAnswered, boolean isChange) {
    /// @param names separated by spaces
    static Command query(String names, Supplier<Fields> answer) {
        return new Command(Arrays.asList(names.split(" ")), ignored -> answer.get(), false, false);
    }

    /// Creates a command that changes something and has an empty reply.
    static Command action(String names, Runnable change) {
        return query(names, () -> {
                    change.run();
                    return new Fields();
                })
                .changing();
    }

    Command always() {
        return new Command(names, handler, true, isChange);
    }

    Command changing() {
        return new Command(names, handler, isAlwaysAnswered, true);
    }

    String name() {
        return names.getFirst();
    }
}

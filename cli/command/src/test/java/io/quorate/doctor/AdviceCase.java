package io.quorate.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/// One finding, its advice, and what an operator does to follow that advice.
///
/// @param what a part of the finding's text
/// @param advice a part of its advice
record AdviceCase(String what, Step cause, String advice, Step follow) {
    interface Step {
        void on(AdvisedServer server) throws Exception;

        default Step then(Step next) {
            return server -> {
                on(server);
                next.on(server);
            };
        }
    }

    /// Afterwards the finding must be gone, with no warning or error left, and no new note.
    void check(AdvisedServer server) throws Exception {
        cause.on(server);
        List<String> before = ServerFiles.sentences(server.select(what));
        assertThat(server.advice()).contains(advice);
        follow.on(server);
        assertThat(ServerFiles.sentences(server.examine()))
                .noneMatch(line -> line.contains(what))
                .allMatch(line -> line.startsWith("note "))
                // These depend on the machine, and only appear once the checks get that far.
                .filteredOn(line -> !line.contains("are on one disk") && !line.contains("This machine has"))
                .isSubsetOf(before);
    }

    @Override
    public String toString() {
        return what + " -> " + advice;
    }
}

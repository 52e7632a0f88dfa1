package io.quorate.runtime;

import io.quorate.command.ProcessExit;
import io.quorate.launch.StatusCommand;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// The main class of `quorate`, for the commands of {@link RootCommand}.
public final class QuorateMain {
    private QuorateMain() {}

    public static void main(String[] args) {
        ProcessExit.with(execute(args));
    }

    /// Returns the exit code. Scripts run `version` and `status` all the time, and starting picocli takes longer.
    private static int execute(String[] args) {
        if (List.of(args).equals(List.of("version"))) {
            System.out.println(new RootCommand.VersionText().getVersion()[0]);
            return 0;
        }
        Optional<StatusCommand> status = args.length > 0 && args[0].equals("status")
                ? StatusCommand.ofPlain(List.of(args).subList(1, args.length))
                : Optional.empty();
        try {
            return status.isPresent() ? status.get().call() : RootCommand.execute(args);
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}

package io.quorate.shell;

import io.quorate.shell.session.ShellStyle;
import java.io.IOException;

/// Runs both shells in one JVM, which stores their classes in an AOT cache.
final class ShellRehearsal {
    private ShellRehearsal() {}

    /// Standard input has further commands.
    ///
    /// @param arguments the address of the server that the property `quorate.config` describes
    static void main(String[] arguments) throws IOException, InterruptedException {
        String[] own = {"ls", "/"};
        String[] zooKeepers = {"-server", arguments[0], "ls", "/"};
        var _ = ShellMain.run(own, ShellStyle.QUORATE, false, System.out, System.err);
        var _ = ShellMain.run(zooKeepers, ShellStyle.ZOOKEEPER, false, System.out, System.err);
        ShellMain.main(new String[] {"-server", arguments[0]});
    }
}

package io.quorate.mains;

import io.quorate.launch.BackgroundServer;
import io.quorate.runtime.QuorateMain;
import io.quorate.runtime.ServerMain;
import io.quorate.shell.QuorateShellMain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Arrays;

/// Chooses the main class for the `.cmd` scripts, which cannot take their arguments apart safely.
final class WindowsMain {
    private WindowsMain() {}

    public static void main(String[] arguments) throws IOException, InterruptedException, ReflectiveOperationException {
        JavaVersion.require();
        // Picocli knows only the former names, and would print UTF-8.
        System.setProperty("sun.stdout.encoding", System.getProperty("stdout.encoding"));
        System.setProperty("sun.stderr.encoding", System.getProperty("stderr.encoding"));
        String[] all = arguments.length == 0 ? new String[] {"help"} : arguments;
        String[] rest = Arrays.copyOfRange(all, 1, all.length);
        switch (all[0]) {
            case "zkServer":
                zkServer(
                        Paths.get(rest[0]),
                        rest.length > 1 ? rest[1] : "start-foreground",
                        rest.length > 2 ? rest[2] : "");
                break;
            case "server":
                ServerMain.main(rest);
                break;
            case "shell":
                QuorateShellMain.main(rest);
                break;
            case "test-server":
                System.setProperty("logback.configurationFile", "io/quorate/test/server/logback-stderr.xml");
                Class.forName("io.quorate.test.server.TestServerMain")
                        .getMethod("main", String[].class)
                        .invoke(null, (Object) rest);
                break;
            case "init":
            case "lock":
            case "migrate":
            case "rehearse":
                System.err.println("quorate " + all[0] + " does not work on Windows. Run it on Linux, or in WSL.");
                System.exit(2);
                break;
            default:
                QuorateMain.main(all);
        }
    }

    /// @param name empty, or another file than `usual`; a bare name is beside that
    private static void zkServer(Path usual, String verb, String name) throws InterruptedException {
        Path named = name.isEmpty() ? usual : Paths.get(name);
        Path file = (named.getParent() == null ? usual.resolveSibling(named) : named).normalize();
        System.err.println("Using config: " + file);
        if (verb.equals("version")) {
            QuorateMain.main(new String[] {verb});
        } else if (!Files.exists(file)) {
            // Explorer hides the extension that Notepad adds.
            boolean isText = Files.exists(Paths.get(file + ".txt"));
            System.err.println("There is no such file: "
                    + (isText ? "remove .txt from its name." : "copy zoo_sample.cfg there and adapt it."));
            System.exit(1);
        } else if (verb.equals("start-foreground")) {
            ServerMain.main(new String[] {file.toString()});
        } else {
            System.exit(BackgroundServer.run(verb, file));
        }
    }
}

package io.quorate.lock;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import java.util.UUID;

/// A process that stops a command and its descendants when this JVM dies. It starts before the command: the JVM can be
/// killed at any moment.
final class Watchdog {
    private static final String VARIABLE = "QUORATE_LOCK_ID";

    /// Reads three lines: an entry of the command's environment, its process id, and one when it has ended. The input
    /// ends early when the JVM dies. If it ends before the process id, the entry identifies the command.
    private static final String SCRIPT = """
            trap '' HUP INT TERM
            read -r entry || exit
            read -r command && read -r ended && exit
            marked() {
              if [ -r /proc/self/environ ]; then
                grep -ls "$entry" /proc/[0-9]*/environ | cut -d / -f 3
              else
                ps -AEww -o pid= -o command= | while read -r process words; do
                  case $words in *"$entry"*) echo "$process" ;; esac
                done
              fi
            }
            below() {
              for child in $(ps -A -o pid= -o ppid= | awk -v parent="$1" '$2 == parent { print $1 }'); do
                below "$child"
              done
              echo "$1"
            }
            told=$(for process in ${command:-$(marked)}; do below "$process"; done)
            kill -TERM $told
            sleep 5
            kill -KILL $(for process in $told ${command:-$(marked)}; do below "$process"; done)
            """;

    private final OutputStream input;

    private Watchdog(OutputStream input) {
        this.input = input;
    }

    /// @param environment of the command that is about to start; it gets one more variable
    static Watchdog start(Map<String, String> environment) throws IOException {
        Process process = new ProcessBuilder("/bin/sh", "-c", SCRIPT, "quorate-lock")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        var watchdog = new Watchdog(process.getOutputStream());
        String id = UUID.randomUUID().toString();
        environment.put(VARIABLE, id);
        watchdog.send(VARIABLE + "=" + id);
        return watchdog;
    }

    void watch(Process command) {
        send(Long.toString(command.pid()));
    }

    /// Ends the watchdog, after the command has ended or has failed to start.
    void dismiss() {
        // Two lines, as it may still wait for the process id.
        send("\n");
    }

    private void send(String line) {
        try {
            input.write((line + "\n").getBytes(US_ASCII));
            input.flush();
        } catch (IOException ignored) {
            // The watchdog was killed.
        }
    }
}

package io.quorate.acceptance.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.harness.Command;
import io.quorate.harness.Ports;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs the scripts through a symbolic link, from a folder with a hyphen, a blank and non-ASCII letters in its
/// name, and without a locale, as cron, ssh and services do. The server needs initialized directories, has a
/// separate log directory, and has its client port in the dynamic configuration.
final class FoldersTest extends OnTestbed {
    /// The non-ASCII letter is in octal, as this JVM may have no locale either.
    private static final String ALL_SCRIPTS = """
            set -e
            unset LANG LC_ALL LC_CTYPE
            place="$PWD/"$'quorate-main of M\\303\\274ller'
            mkdir "$place"
            tar -xzf "$ARCHIVE" -C "$place"
            ln -f "$CACHES"/*.{aot,stamp,jar} "$place"/quorate-*/lib
            ln -s "$place"/quorate-*/bin scripts
            export ZOOCFGDIR="$place/conf" ZOO_LOG_DIR="$place/logs"
            mkdir "$ZOOCFGDIR"
            printf '%s\\n' "dataDir=$place/data" "dataLogDir=$place/log" db.autocreate=false initLimit=10 syncLimit=5 \\
              standaloneEnabled=false "dynamicConfigFile=$place/conf/members" admin.enableServer=false >"$ZOOCFGDIR/zoo.cfg"
            echo "server.1=127.0.0.1:$PORTS:$((PORTS + 1));127.0.0.1:$((PORTS + 2))" >"$ZOOCFGDIR/members"
            trap 'scripts/zkServer.sh stop' EXIT

            scripts/zkServer-initialize.sh --myid=1
            scripts/zkServer.sh start
            serves() (exec 3<>"/dev/tcp/127.0.0.1/$((PORTS + 2))" && printf srvr >&3 && grep -q Mode: <&3)
            until serves 2>/dev/null && scripts/zkServer.sh status; do
              kill -0 "$(cat "$place/data/zookeeper_server.pid")"
              sleep 0.1
            done
            scripts/zkCli.sh -server "127.0.0.1:$((PORTS + 2))" create /here yes 2>&1
            scripts/zkCleanup.sh "$place/data" "-n 3"
            scripts/zkServer.sh stop
            scripts/zkServer.sh version
            scripts/zkSnapShotToolkit.sh --config "$ZOOCFGDIR" "$place"/data/version-2/snapshot.0
            scripts/zkTxnLogToolkit.sh --config "$ZOOCFGDIR" -dump "$place"/log/version-2/log.*
            ls "$place" "$place/logs"
            """;

    @Test
    @Tag("long")
    void allScriptsWorkInAFolderOfAnyName() throws IOException {
        String said = Flavor.withTestJvmFlags(Command.of("bash", "-c", ALL_SCRIPTS))
                .with("ARCHIVE", Archive.file().toAbsolutePath().toString())
                .with("CACHES", Archive.unpackedOnce().resolve("lib").toString())
                .with("PORTS", Integer.toString(Ports.reserve(List.of(0, 1, 2))))
                .in(testbed.directory())
                .run()
                .succeeded();
        assertThat(said)
                .contains("STARTED\n", "Mode: leader\n", "Created /here", "STOPPED\n", "/here")
                .containsPattern("(?m)^conf\ndata\nlog\nlogs\nquorate-[^\n]*\n\n");
    }
}

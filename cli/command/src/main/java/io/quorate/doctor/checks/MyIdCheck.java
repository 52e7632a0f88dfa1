package io.quorate.doctor.checks;

import io.quorate.command.Sentences;
import io.quorate.doctor.findings.Findings;
import io.quorate.doctor.findings.Repair;
import io.quorate.doctor.findings.Severity;
import io.quorate.installation.ConfiguredServer;
import io.quorate.model.ServerId;
import io.quorate.probe.ServerEntry;
import io.quorate.runtime.configuration.InvalidConfigException;
import io.quorate.runtime.configuration.MyId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// Checks the `myid` files against the lists of servers.
public record MyIdCheck(ConfiguredServer configured, OptionalLong wanted, Findings findings) {
    private static final long HIGHEST_SENSIBLE = 255;

    /// @param wanted the id of this server, if the user has given one
    public static void check(List<ConfiguredServer> configurations, OptionalLong wanted, Findings findings) {
        Map<Long, Path> owners = new HashMap<>();
        for (ConfiguredServer configured : configurations) {
            Path data = configured.data();
            if (data == null || !Files.isDirectory(data)) {
                continue;
            }
            OptionalLong id = new MyIdCheck(configured, wanted, findings).check(data);
            if (id.isPresent()) {
                @Nullable Path other = owners.putIfAbsent(id.getAsLong(), data);
                if (other != null && !other.equals(data)) {
                    findings.error(
                            data.resolve("myid"),
                            "It says " + id.getAsLong() + ", and so does " + other.resolve("myid")
                                    + ": two servers with one id take each other's votes.",
                            "Give each the number of its own line.");
                }
            }
        }
    }

    private OptionalLong check(Path data) {
        Path myid = data.resolve("myid");
        @Nullable ServerId read;
        try {
            read = MyId.read(data);
        } catch (InvalidConfigException ignored) {
            missing(myid, "It says '" + firstLine(myid) + "', which is not a number.");
            return OptionalLong.empty();
        }
        if (read == null) {
            if (configured.isEnsemble()) {
                missing(myid, "There is no such file, so this server does not know which one it is.");
            }
            return OptionalLong.empty();
        }
        long id = read.value();
        if (configured.isEnsemble() && configured.servers().stream().noneMatch(server -> server.id() == id)) {
            missing(myid, "It says " + id + ", but " + configured.name() + " names only " + ids() + ".");
        } else if (wanted.isPresent() && wanted.getAsLong() != id) {
            findings.error(
                    myid,
                    "It says " + id + ", and --myid says " + wanted.getAsLong() + ".",
                    "If --myid is right, these are perhaps the data of another server: a server must not take another"
                            + " one's promises for its own. Correct the file by hand if you know better.");
        } else if (id > HIGHEST_SENSIBLE || id < 0) {
            findings.warning(
                    myid,
                    "It says " + id + ": ids beyond 255 make session ids of different servers alike.",
                    "Use 1 to 255.");
        } else if (!firstLine(myid).equals(Long.toString(id))) {
            findings.note(
                    myid,
                    "There is more than the number in its first line, which Apache's servers do not read.",
                    "Write " + id + " and nothing else into it.");
        }
        return OptionalLong.of(id);
    }

    private static String firstLine(Path myid) {
        try {
            return Files.readString(myid, StandardCharsets.ISO_8859_1)
                    .lines()
                    .findFirst()
                    .orElse("");
        } catch (IOException ignored) {
            // The check of permissions reports this.
            return "";
        }
    }

    private void missing(Path myid, String what) {
        if (wanted.isPresent() && configured.servers().stream().anyMatch(server -> server.id() == wanted.getAsLong())) {
            findings.repairable(Severity.ERROR, myid, what, new Repair.WriteMyId(myid, wanted.getAsLong()));
        } else {
            findings.error(
                    myid,
                    what,
                    "Write the number of this server's line into it, one of " + ids() + "; --repair --myid N does it.");
        }
    }

    private String ids() {
        String ids = Sentences.list(configured.servers().stream().map(ServerEntry::id));
        return ids.isEmpty() ? "none" : ids;
    }
}

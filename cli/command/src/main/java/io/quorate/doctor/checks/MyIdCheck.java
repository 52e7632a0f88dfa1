package io.quorate.doctor.checks;

import static io.quorate.model.ShellWord.quoted;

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
    private static final String STANDALONE_REMEDY =
            "Write 1 into the file, or the N of this server's server.N line if it has one.";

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
                                    + ": each server needs its own id.",
                            "Write the N of each server's own server.N line into its myid.");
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
        boolean isUnlisted =
                configured.isEnsemble() && configured.servers().stream().noneMatch(server -> server.id() == id);
        if (isUnlisted && configured.entries().containsKey("server." + id)) {
            findings.warning(
                    configured.name(),
                    "Server " + id + " is no member: the ensemble has removed it, or has not added it yet.",
                    "Add it with 'quorate members add " + id + " HOST', or stop it.");
        } else if (isUnlisted) {
            missing(myid, "It says " + id + ", but " + configured.name() + " names only " + ids() + ".");
        } else if (wanted.isPresent() && wanted.getAsLong() != id) {
            findings.error(
                    myid,
                    "It says " + id + ", and --myid says " + wanted.getAsLong() + ".",
                    "Check --myid and dataDir: the directory may belong to another server. Change the file only if"
                            + " you are sure that the data belongs to server " + wanted.getAsLong() + ".");
        } else if (id > HIGHEST_SENSIBLE || id < 0) {
            findings.warning(
                    myid,
                    "It says " + id + ": with ids outside 0 to 255, session ids of different servers can collide.",
                    configured.isEnsemble()
                            ? "Replace this member with one whose id is from 1 to 254. "
                                    + ServerListCheck.howToChange(configured)
                            : STANDALONE_REMEDY);
        } else if (!firstLine(myid).equals(Long.toString(id))) {
            findings.note(
                    myid,
                    "Its first line has more than the number, so ZooKeeper cannot read it.",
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
        } else if (configured.file() != null && !configured.isEnsemble()) {
            findings.error(myid, what, STANDALONE_REMEDY);
        } else {
            findings.error(
                    myid,
                    what,
                    "Run `quorate doctor " + (configured.file() == null ? "ZOO_CFG" : quoted(configured.name()))
                            + " --repair --myid N` with the N of this server's own server.N line. If the server has"
                            + " no line, add one. Never use the id of another server.");
        }
    }

    private String ids() {
        String ids = Sentences.list(configured.servers().stream().map(ServerEntry::id));
        return ids.isEmpty() ? "none" : ids;
    }
}

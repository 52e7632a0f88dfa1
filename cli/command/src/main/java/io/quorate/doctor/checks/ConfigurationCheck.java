package io.quorate.doctor.checks;

import io.quorate.command.Sentences;
import io.quorate.doctor.findings.Findings;
import io.quorate.installation.ConfiguredServer;
import io.quorate.installation.ForeignConfig;
import io.quorate.runtime.configuration.Whitelist;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/// Checks that a server would start with a zoo.cfg, and that its settings are not risky.
public record ConfigurationCheck(ConfiguredServer configured, Findings findings) {
    private static final long SMALL_TICK_MILLIS = 200;
    private static final long SHORT_SYNC_MILLIS = 2_000;
    private static final long SHORT_INIT_MILLIS = 5_000;
    private static final long LONG_SESSION_MILLIS = 600_000;
    private static final long FEW_TXNS = 1_000;
    private static final long LARGE_FRAME_BYTES = 64L << 20;

    /// Words that are expensive for a server, or reveal watches and addresses of clients.
    private static final Set<String> COSTLY_WORDS = Set.of("*", "wchc", "wchp", "cons", "dump", "crst", "srst", "stmk");

    public void check() {
        if (configured.file() == null) {
            return;
        }
        asTheServerSees();
        if (!configured.entries().isEmpty()) {
            safety();
            access();
            times();
            limits();
            membership();
        }
    }

    private Findings.Place file() {
        return findings.at(configured.name());
    }

    private void asTheServerSees() {
        configured
                .configError()
                .ifPresent(sentence ->
                        file().error("A server would not start: " + sentence + ".", "Correct it and check again."));
        if (configured.jaasAssumed()) {
            file().note(ForeignConfig.JAAS_UNCHECKED, ForeignConfig.JAAS_REMEDY);
        }
        configured.warnings().forEach((warning, kind) -> {
            switch (kind) {
                case GENERAL -> file().warning(warning, "");
                case HARMLESS -> file().note(warning, "");
                case EVEN_VOTERS -> {
                    // The check of the server list reports this, with a remedy.
                }
            }
        });
    }

    private void safety() {
        if (configured.config() == null
                && configured.setting("forceSync", "yes").equals("no")) {
            file().warning(
                            "forceSync=no: acknowledged writes may be lost in a power failure.",
                            "Remove it; a disk of its own for dataLogDir makes flushes fast.");
        }
        if (configured.sets("snapshot.trust.empty", "true")) {
            file().warning(
                            "snapshot.trust.empty=true: if the snapshots get lost, the server begins without them and without"
                                    + " a word. It is meant for one start after an upgrade from 3.4.",
                            "Remove it.");
        }
        if (configured.sets("digest.enabled", "false")) {
            file().note(
                            "digest.enabled=false: nobody would notice that the trees of two servers have come to differ.",
                            "Remove it on all servers.");
        }
        if (configured.sets("closeSessionTxn.enabled", "false")) {
            file().note(
                            "closeSessionTxn.enabled=false: servers may differ in which ephemerals went with a session.",
                            "Remove it, unless a server of a release before 3.6 is in the ensemble.");
        }
        if (configured.number("snapCount", 100_000) < FEW_TXNS) {
            file().warning(
                            "snapCount=" + configured.setting("snapCount", "")
                                    + ": a snapshot of everything is written every few txns.",
                            "Leave it at 100000, or choose at least " + FEW_TXNS + ".");
        }
    }

    private void access() {
        boolean skipsAcl = configured.setting("skipACL", "no").equals("yes");
        if (skipsAcl && configured.config() == null) {
            file().warning("skipACL=yes: every client may read and change every znode.", "Remove it.");
        }
        if (skipsAcl && configured.sets("reconfigEnabled", "true")) {
            file().error(
                            "reconfigEnabled=true with skipACL=yes: every client may remove servers from the ensemble.",
                            "Remove one of them.");
        }
        List<String> words = Whitelist.words(configured.setting("4lw.commands.whitelist", "")).stream()
                .filter(COSTLY_WORDS::contains)
                .toList();
        if (!words.isEmpty()) {
            file().note(
                            "4lw.commands.whitelist holds " + String.join(", ", words)
                                    + ": whoever reaches the client port may ask for costly lists and reset counters.",
                            "List what your monitoring asks, such as srvr,ruok,mntr,conf.");
        }
        if (configured.number("maxClientCnxns", 60) == 0) {
            file().warning(
                            "maxClientCnxns=0: one client in a loop can take all connections.",
                            "Choose a limit for each address, or maxCnxns for all of them together.");
        }
        if (configured.sets("admin.enableServer", "true")
                && configured.setting("admin.serverAddress", "0.0.0.0").equals("0.0.0.0")) {
            file().note(
                            "The HTTP admin server of Apache's servers listens on every address, without authentication.",
                            "Set admin.serverAddress=127.0.0.1.");
        }
    }

    private void times() {
        long tick = configured.number("tickTime", 3_000);
        if (tick > 0 && tick < SMALL_TICK_MILLIS) {
            file().warning(
                            "tickTime=" + tick
                                    + ": a pause of a few ticks, which every JVM has, expires sessions and ends leaders.",
                            "2000 is usual.");
        }
        long max = configured.number("maxSessionTimeout", -1);
        if (max > LONG_SESSION_MILLIS) {
            file().note(
                            "maxSessionTimeout=" + max + ": the ephemerals of a client that is gone may stay for "
                                    + max / 60_000 + " minutes.",
                            "");
        }
        if (!configured.isEnsemble()) {
            return;
        }
        long sync = tick * configured.number("syncLimit", 0);
        if (sync > 0 && sync < SHORT_SYNC_MILLIS) {
            file().warning(
                            "syncLimit is " + sync
                                    + " ms: a follower that pauses for longer is dropped, and a leader that"
                                    + " hears too few that long gives up.",
                            "Let syncLimit times tickTime be 5 s or more.");
        }
        long init = tick * configured.number("initLimit", 0);
        if (init > 0 && init < SHORT_INIT_MILLIS) {
            file().warning(
                            "initLimit is " + init
                                    + " ms, in which a follower must have written a whole snapshot to its disk.",
                            "Let initLimit times tickTime be 20 s or more, and longer where data are large.");
        }
    }

    private void limits() {
        long frame = configured.number("jute.maxbuffer", 1_048_575);
        if (frame > LARGE_FRAME_BYTES) {
            file().warning(
                            "jute.maxbuffer=" + frame + ": a few such requests fill the heap of every server.",
                            "Keep large data elsewhere and their address in a znode.");
        }
        String keys = Sentences.list(configured.entries().keySet().stream()
                .filter(key -> key.endsWith(".password") || key.endsWith("superDigest"))
                .sorted());
        if (!keys.isEmpty() && configured.file() != null && FileOwners.othersMayRead(configured.file())) {
            file().warning(
                            "Everybody on this machine may read the file, and it holds " + keys + ".",
                            "chmod 640 " + configured.file());
        }
    }

    /// Servers write these files during a reconfiguration.
    private void membership() {
        Path own = configured.file();
        if (own == null || !configured.sets("reconfigEnabled", "true")) {
            return;
        }
        Path file = ConfiguredServer.rewritten(own, configured.entries());
        Path next = file.resolveSibling(file.getFileName() + ".dynamic.next");
        if (Files.exists(next)) {
            findings.note(
                    next,
                    "A change of the ensemble was proposed when the server stopped, and perhaps never decided.",
                    "The server finds out after its start; do not remove the file.");
        }
        Path data = configured.data();
        Path directory = file.toAbsolutePath().getParent();
        if (data == null || directory == null || !Files.isDirectory(data) || !Files.isDirectory(directory)) {
            return;
        }
        String server = FileOwners.owner(data);
        if (!FileOwners.owner(directory).equals(server) && !server.equals("root")) {
            findings.warning(
                    directory,
                    "reconfigEnabled=true has servers write their configuration here, and the directory belongs to "
                            + FileOwners.owner(directory) + ", the data to " + server + ".",
                    "Give the directory to " + server + ", or name one that belongs to it in reconfigDirectory.");
        }
    }
}

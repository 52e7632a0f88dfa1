package io.quorate.backup;

import io.quorate.command.CommandException;
import io.quorate.ensemble.LocalServers;
import io.quorate.ensemble.MemberSearch;
import io.quorate.installation.ConfiguredServer;
import io.quorate.installation.EnsembleTarget;
import io.quorate.model.Zxid;
import io.quorate.probe.RunningServer;
import io.quorate.runtime.configuration.ConfigReader;
import io.quorate.runtime.configuration.InvalidConfigException;
import io.quorate.runtime.peers.PeerSecurityFactory;
import io.quorate.sasl.LoginFailure;
import io.quorate.survey.Survey;
import io.quorate.transport.PeerSecurity;
import io.quorate.transport.tls.UnusableKeysException;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.Member;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Where a backup gets its txns: from the leader of an ensemble, or from the files of a standalone server.
interface BackupSource {
    /// Blocks until all txns up to now are written; with `follow`, for ever. Returns the end of the archive.
    Zxid copyTo(ArchiveWriter archive, boolean follow) throws IOException, InterruptedException;

    static BackupSource of(EnsembleTarget target, BackupReport report) throws IOException, InterruptedException {
        ConfiguredServer configured = target.configured().orElse(null);
        if (configured != null) {
            return ofConfigured(configured, report);
        }
        Survey found = MemberSearch.byWords(target, true);
        RunningServer first = found.replies().getFirst();
        if (first.is("standalone")) {
            return ofConfigured(
                    LocalServers.filesOf(found)
                            .orElseThrow(
                                    () -> new CommandException(
                                            first.name()
                                                    + " is standalone, so the backup reads its files. Run this command on its machine, as its user, with --config ZOO_CFG.")),
                    report);
        }
        EnsembleConfig config = found.config();
        if (config == null) {
            throw MemberSearch.failure("No servers are known", found);
        }
        List<InetSocketAddress> voters = config.members().values().stream()
                .filter(Member::votes)
                .map(member -> InetSocketAddress.createUnresolved(
                        found.hostOf(member.server()).orElseThrow(),
                        member.address().quorumPort()))
                .toList();
        return ofLeader(new BackupWriter.Source(voters, security(target.client().file(), report), null), report);
    }

    private static BackupSource ofConfigured(ConfiguredServer server, BackupReport report) throws IOException {
        Path data = server.data();
        if (!server.isEnsemble() && server.servers().size() <= 1 && data != null) {
            ServerHistory files = ServerHistory.in(data, server.log());
            if (!files.isEmpty()) {
                return (archive, follow) -> new StandaloneBackup(archive, server, files, report).write(follow);
            }
        }
        if (server.servers().isEmpty()) {
            throw new CommandException(
                    server.name() + " lists no servers, and this user finds no snapshot in its dataDir"
                            + (data == null ? "" : ", " + data.toAbsolutePath())
                            + ". Run this command on the server's machine, as its user.");
        }
        List<InetSocketAddress> voters = server.servers().stream()
                .filter(member -> !member.observer())
                .map(member -> InetSocketAddress.createUnresolved(member.host(), member.quorumPort()))
                .toList();
        Path log = server.log() == null ? null : server.folders().getLast();
        return ofLeader(new BackupWriter.Source(voters, security(server.file(), report), log), report);
    }

    private static BackupSource ofLeader(BackupWriter.Source source, BackupReport report) {
        return (archive, follow) -> new BackupWriter(archive, source, report).write(follow);
    }

    /// The TLS and SASL settings that the servers use between themselves.
    private static PeerSecurity security(@Nullable Path config, BackupReport report) {
        try {
            return config == null
                    ? PeerSecurity.NONE
                    : PeerSecurityFactory.of(
                            ConfigReader.peerTls(config), ConfigReader.peerSasl(config), Set::of, report::tell);
        } catch (InvalidConfigException | UnusableKeysException | LoginFailure e) {
            throw new CommandException(String.valueOf(e.getMessage()));
        }
    }
}

package io.quorate.runtime.configuration;

import io.quorate.model.HostPort;
import io.quorate.model.ServerId;
import io.quorate.replica.MembershipSettings;
import io.quorate.replica.ObserverSettings;
import io.quorate.replica.ServiceSettings;
import io.quorate.runtime.configuration.ServerConfig.Membership;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.MalformedConfigException;
import io.quorate.zab.quorum.Member;
import io.quorate.zab.quorum.ServerLine;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Reads the `server.N` lines and myid, and decides whether the server is standalone or part of an ensemble.
record EnsembleSection(
        ConfigValues values,
        EnsembleConfig ensemble,
        EnsembleConfig lastSeen,
        boolean ensembleOfOneAllowed,
        @Nullable Path rewritten) {
    /// ZooKeeper puts the id into the top byte of session ids.
    private static final long MAX_SAFE_ID = 255;

    /// @param file the configuration file; null if there is none
    static EnsembleSection read(ConfigValues values, Map<String, String> entries, @Nullable Path file)
            throws InvalidConfigException {
        boolean standaloneEnabled = values.flag("standaloneEnabled");
        Configurations dynamic = DynamicFiles.read(values, entries, file);
        EnsembleSection section = new EnsembleSection(
                values,
                dynamic.current(),
                dynamic.lastSeen(),
                !standaloneEnabled,
                file == null || !values.flag("reconfigEnabled") ? null : DynamicFiles.rewritten(entries, file));
        section.checkMembers();
        return section;
    }

    /// A server is missing from its own files if it is a temporary voter that has left, or is new and has not been
    /// added yet. It starts as an observer, so that it has its ports but no vote, and without a version, so that it
    /// adopts the ensemble's configuration and passes on none.
    ///
    /// @param entries of the static file, which lists a new server as an observer
    EnsembleSection including(@Nullable ServerId self, boolean temporary, Map<String, String> entries)
            throws InvalidConfigException {
        if (self == null || ensemble.member(self) != null) {
            return this;
        }
        Member own = DynamicFiles.listed(entries).member(self);
        if (own == null || (own.votes() && !temporary)) {
            return this;
        }
        SortedMap<ServerId, Member> members = new TreeMap<>(ensemble.members());
        members.put(
                self,
                new Member(
                        self, own.addresses(), Member.Role.OBSERVER, own.clientAddress(), own.secureClientAddress()));
        EnsembleConfig joining = new EnsembleConfig(members, ensemble.groups(), 0);
        var section = new EnsembleSection(values, joining, lastSeen, ensembleOfOneAllowed, rewritten);
        // One voter without a version would make this server a standalone one.
        return section.isEnsemble() ? section : this;
    }

    boolean isEnsemble() {
        return ensemble.voters() > 1 || ensembleOfOneAllowed || isShrunk();
    }

    /// `quorate recover` may leave one voter with observers in a dynamic file, and cannot set `standaloneEnabled` in a
    /// read-only `zoo.cfg`. Without a version, such a configuration is a mistake in the file.
    private boolean isShrunk() {
        return ensemble.version() > 0
                && ensemble.voters() == 1
                && ensemble.members().size() > 1;
    }

    private void checkMembers() throws InvalidConfigException {
        String problem = ensemble.objection(!ensembleOfOneAllowed && !isShrunk());
        if (problem != null) {
            throw new InvalidConfigException(problem);
        }
        int voters = ensemble.voters();
        boolean hasOracle = voters == 2 && values.value("oraclePath") != null;
        if (isEnsemble() && voters % 2 == 0 && ensemble.groups() == null && !hasOracle) {
            values.warn(
                    ConfigWarningKind.EVEN_VOTERS,
                    "The ensemble has " + voters + " voters and tolerates no more failures than with " + (voters - 1)
                            + "; use an odd number.");
        }
    }

    /// Returns this server's `server.N` line, or null. A standalone server may take its client port from that line.
    @Nullable
    Member own(@Nullable ServerId self) {
        return self == null ? null : ensemble.member(self);
    }

    /// Whether any `server.N` line has a TLS client port.
    boolean hasSecureClients() {
        return ensemble.members().values().stream().anyMatch(member -> member.secureClientAddress() != null);
    }

    /// As in ZooKeeper, multiple addresses must be enabled explicitly: other servers may not support them.
    private boolean severalAddresses() throws InvalidConfigException {
        boolean enabled = values.flag("multiAddress.enabled");
        for (Member member : ensemble.members().values()) {
            if (!enabled && member.addresses().size() > 1) {
                throw new InvalidConfigException("server." + member.server() + " has "
                        + member.addresses().size()
                        + " addresses: expected one, or multiAddress.enabled=true on all servers");
            }
        }
        return enabled;
    }

    Membership membership(@Nullable ServerId id, Path dataDir, ServiceSettings service) throws InvalidConfigException {
        if (!isEnsemble()) {
            if (!ensemble.members().isEmpty()) {
                values.warn("Only one server is configured (server."
                        + ensemble.members().firstKey()
                        + "), so its line is ignored and this server runs standalone.");
            }
            ServerId standaloneId = new ServerId(0);
            return new Membership(
                    standaloneId,
                    true,
                    Configurations.of(EnsembleConfig.standalone(standaloneId)),
                    settings(),
                    service,
                    false,
                    false,
                    0,
                    Integer.parseInt(KnownKeys.declared("cnxTimeout").defaultValue()),
                    0,
                    null,
                    null);
        }
        ServerId self = memberId(id, dataDir);
        checkPeerType(self);
        return new Membership(
                self,
                false,
                new Configurations(ensemble, lastSeen),
                settings(),
                service,
                severalAddresses(),
                values.flag("quorumListenOnAllIPs"),
                observerMasterPort(),
                values.number("cnxTimeout"),
                values.number("electionPortBindRetry"),
                oracle(),
                rewritten);
    }

    private @Nullable Path oracle() throws InvalidConfigException {
        Path oracle = values.path("oraclePath");
        if (oracle != null && (ensemble.voters() != 2 || ensemble.groups() != null)) {
            values.warn("oraclePath has no effect unless the ensemble has exactly two voters and no groups.");
        }
        return oracle;
    }

    private MembershipSettings settings() throws InvalidConfigException {
        return new MembershipSettings(
                values.flag("reconfigEnabled"),
                !ensembleOfOneAllowed,
                values.flag("multiAddress.enabled"),
                observers());
    }

    private ObserverSettings observers() throws InvalidConfigException {
        return new ObserverSettings(
                values.number("observer.election.DelayMs"),
                observerMasterPort() != 0,
                values.number("observer.reconnectDelayMs"));
    }

    private int observerMasterPort() throws InvalidConfigException {
        int port = values.number("observerMasterPort");
        if (port > HostPort.MAX_PORT) {
            throw InvalidConfigException.badValue("observerMasterPort", String.valueOf(port));
        }
        return port;
    }

    private void checkPeerType(ServerId self) throws InvalidConfigException {
        String text = values.value("peerType");
        if (text == null) {
            return;
        }
        Member.Role configuredRole;
        try {
            configuredRole = ServerLine.role(text);
        } catch (MalformedConfigException e) {
            throw new InvalidConfigException(e);
        }
        Member own = ensemble.member(self);
        if (own != null && own.role() != configuredRole) {
            values.warn("peerType=" + text + " does not agree with server." + self + "=" + own.specification()
                    + "; the server line is used.");
        }
    }

    private ServerId memberId(@Nullable ServerId self, Path dataDir) throws InvalidConfigException {
        if (self == null) {
            throw new InvalidConfigException(
                    "myid file is missing: expected " + dataDir.resolve("myid") + " with the id of this server");
        }
        if (!ensemble.members().containsKey(self)) {
            String known =
                    ensemble.members().keySet().stream().map(ServerId::toString).collect(Collectors.joining(", "));
            String advice = ensemble.version() == 0
                    ? ""
                    : ". To join, list these and server." + self
                            + " as an observer in zoo.cfg, without dynamicConfigFile";
            throw new InvalidConfigException("This server is " + self + " according to " + dataDir.resolve("myid")
                    + ", but the configuration lists only " + known + advice);
        }
        if (self.value() > MAX_SAFE_ID) {
            values.warn("myid is " + self + ": with ids above 255, session ids of different servers can collide.");
        }
        return self;
    }
}

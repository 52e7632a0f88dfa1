package io.quorate.ensemble;

import io.quorate.admin.conditions.ConditionJson;
import io.quorate.client.ServerAddress;
import io.quorate.conditions.DedicatedLeader;
import io.quorate.conditions.ObservedState;
import io.quorate.model.ServerId;
import io.quorate.probe.Probe;
import io.quorate.probe.RunningServer;
import io.quorate.zab.quorum.ConfigLines;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.MalformedConfigException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A server's replies, and who it is.
///
/// @param id null if it is unknown, or if the server is standalone
/// @param config the members as this server knows them; null if it does not tell
/// @param isNamed whether the user or the installation has named it, and not another server
public record FoundServer(
        RunningServer server,
        @Nullable ServerId id,
        @Nullable EnsembleConfig config,
        boolean isNamed) {
    static final int TIMEOUT_MILLIS = 3_000;

    /// Sends only four-letter words.
    static FoundServer ask(ServerAddress address, boolean isNamed, Probe probe) {
        RunningServer server = RunningServer.askBriefly(address, probe, TIMEOUT_MILLIS);
        if (server.is("standalone")) {
            return new FoundServer(server, null, null, isNamed);
        }
        server = DedicatedLeader.withConditions(server, probe);
        String reply = server.reply(ConditionJson.WORD);
        Optional<String> id = ConditionJson.text(reply, ConditionJson.SERVER_ID);
        String members = ConditionJson.text(reply, ConditionJson.MEMBERS).orElse("");
        if (id.isEmpty() && server.isServing()) {
            server = server.askAlso("conf", probe, TIMEOUT_MILLIS);
            id = server.setting("serverId");
            members = server.reply("conf").replaceFirst("(?s).*?(membership: *\\R|\\z)", "");
        }
        return new FoundServer(
                server,
                id.filter(text -> text.matches("\\d{1,18}"))
                        .map(Long::parseLong)
                        .map(ServerId::new)
                        .orElse(null),
                parse(members),
                isNamed);
    }

    private static @Nullable EnsembleConfig parse(String members) {
        try {
            return members.isBlank() ? null : ConfigLines.parse(members);
        } catch (MalformedConfigException ignored) {
            // The server is still shown.
            return null;
        }
    }

    /// For a server whose whitelist hides the members.
    FoundServer askInSession(ServerSessions sessions) throws InterruptedException {
        Contact contact = Contact.make(address(), sessions);
        ServerId found = id != null
                ? id
                : EnsembleSurvey.of(List.of(contact)).idOf(contact).orElse(null);
        // The session has added txns, which the servers that are asked later will show.
        return new FoundServer(
                server.askAlso("srvr", sessions.probe(), TIMEOUT_MILLIS), found, contact.config(), isNamed);
    }

    FoundServer withId(ServerId known) {
        return new FoundServer(server, known, config, isNamed);
    }

    FoundServer withReplies(RunningServer replies) {
        return new FoundServer(replies, id, config, isNamed);
    }

    public ServerAddress address() {
        return server.address();
    }

    public ObservedState state() {
        return ObservedState.of(server);
    }
}

package io.quorate.runtime.http;

import io.quorate.model.ServerId;
import io.quorate.transport.web.WebRequest;
import io.quorate.zab.quorum.EnsembleConfig;
import org.jspecify.annotations.Nullable;

/// Reads the query parameter `server`, which names a member of the ensemble by its id.
final class ServerParameter {
    private ServerParameter() {}

    /// Returns null if the parameter is missing.
    static @Nullable ServerId read(WebRequest request, EnsembleConfig config) throws CommandRejectedException {
        String text = request.parameters().get("server");
        if (text == null) {
            return null;
        }
        for (ServerId member : config.members().keySet()) {
            if (member.toString().equals(text)) {
                return member;
            }
        }
        throw new CommandRejectedException(
                400,
                "server=" + text + " is not the id of a member: expected one of "
                        + config.members().keySet() + ".");
    }
}

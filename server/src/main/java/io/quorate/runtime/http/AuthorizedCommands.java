package io.quorate.runtime.http;

import io.quorate.admin.Fields;
import io.quorate.admin.Json;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.monitoring.LiveServerStats;
import io.quorate.transport.web.WebRequest;
import io.quorate.transport.web.WebResponse;
import io.quorate.tree.Tree;
import io.quorate.tree.Znode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Checks the authorization of protected HTTP commands, and formats their JSON replies.
final class AuthorizedCommands {
    /// The body of a command. It runs only for an authorized caller.
    interface Handler {
        WebResponse answer(Tree tree) throws CommandRejectedException, InterruptedException;
    }

    private final BrowserGuard guard;
    private final LiveServerStats stats;
    private final HttpAuthorizer authorizer;

    AuthorizedCommands(ServerConfig config, LiveServerStats stats) {
        this.guard = new BrowserGuard(config.admin());
        this.stats = stats;
        this.authorizer = new HttpAuthorizer(config.auth());
    }

    /// @param command the command's primary name
    WebResponse answer(String command, WebRequest request, Handler work) {
        try {
            Tree tree = stats.tree();
            if (tree == null) {
                throw new CommandRejectedException(503, "This ZooKeeper instance is not currently serving requests");
            }
            check(request, tree);
            return work.answer(tree);
        } catch (CommandRejectedException e) {
            return json(e.status(), command, new Fields(), e.getMessage(), Map.of());
        } catch (InterruptedException ignored) {
            Thread.currentThread().interrupt();
            return json(503, command, new Fields(), "The server is stopping.", Map.of());
        }
    }

    static WebResponse json(
            int status, String command, Fields fields, @Nullable String error, Map<String, String> headers) {
        byte[] text =
                Json.of(fields.with("command", command).with("error", error)).getBytes(StandardCharsets.UTF_8);
        return new WebResponse(status, "application/json; charset=utf-8", headers, out -> out.write(text));
    }

    private void check(WebRequest request, Tree tree) throws CommandRejectedException {
        // No cross-site check is needed: browsers send `Authorization` to another site only after a CORS preflight.
        guard.check(request, false);
        Znode root = tree.find("/");
        HttpAuthorizer.Verdict verdict = authorizer.authorize(request, root == null ? List.of() : root.acl());
        if (verdict != HttpAuthorizer.Verdict.AUTHORIZED) {
            throw new CommandRejectedException(verdict.status(), verdict.message());
        }
    }
}

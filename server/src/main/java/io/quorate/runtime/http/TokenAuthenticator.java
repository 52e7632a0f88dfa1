package io.quorate.runtime.http;

import io.quorate.transport.web.WebHandler;
import io.quorate.transport.web.WebRequest;
import io.quorate.transport.web.WebResponse;
import java.io.IOException;
import java.util.Map;
import java.util.Set;

/// Gives the cookie to a browser that opens a URL with `?token=`. If the token guards the port, admits only requests
/// that have it.
record TokenAuthenticator(AdminToken token, WebHandler delegate) implements WebHandler {
    /// Liveness and readiness probes need no token.
    private static final Set<String> PUBLIC_PATHS = Set.of("/live", "/ready");

    @Override
    public boolean isQuick(String path) {
        return delegate.isQuick(path);
    }

    @Override
    public WebResponse answer(WebRequest request) throws IOException {
        String offered = request.parameters().get("token");
        boolean hasToken = token.isIn(request);
        if (PUBLIC_PATHS.contains(request.path()) || (hasToken && !TokenForm.isFor(request))) {
            return delegate.answer(request);
        }
        if (token.matches(offered)) {
            // The redirect also takes the token out of the address bar.
            return new WebResponse(
                    303, "text/plain", Map.of("location", request.path(), "set-cookie", token.cookie()), ignored -> {});
        }
        if (hasToken || (offered == null && !token.guardsPort())) {
            return delegate.answer(request);
        }
        if (TokenForm.isFor(request)) {
            return TokenForm.answer(request, token.file().toString());
        }
        String message = "This page requires the token in " + token.file()
                + " on the server: send the header 'Authorization: Bearer TOKEN', or add ?token=TOKEN.\n";
        return WebResponse.text(401, "text/plain", Map.of("www-authenticate", "Bearer"), message);
    }
}

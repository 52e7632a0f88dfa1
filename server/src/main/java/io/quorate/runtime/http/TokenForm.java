package io.quorate.runtime.http;

import io.quorate.transport.web.WebRequest;
import io.quorate.transport.web.WebResponse;
import java.util.Map;

/// The HTML form that asks browser users for the token.
final class TokenForm {
    private static final String PAGE = """
            <!doctype html>
            <html lang="%1$s">
              <head>
                <meta charset="utf-8">
                <meta name="viewport" content="width=device-width, initial-scale=1">
                <title>Quorate</title>
                <style>
                  :root { color-scheme: light dark; font: 16px/1.5 system-ui, sans-serif }
                  main { max-width: 30rem; margin: 15vh auto; padding: 0 1rem }
                  input, button { font: inherit; padding: .4rem .7rem; max-width: 100%% }
                  code { overflow-wrap: anywhere }
                </style>
              </head>
              <body><main>
                <h1>Quorate</h1>
                <form>
                  <p><label for="token">%2$s</label></p>
                  <p><input id="token" name="token" type="password" required autofocus autocomplete="current-password">
                    <button>%3$s</button></p>
                  <p role="alert">%4$s</p>
                </form>
                <p>%5$s <code>%6$s</code></p>
              </main></body>
            </html>
            """;

    private TokenForm() {}

    /// Whether the request comes from a browser that shows a page, and not from a script.
    static boolean isFor(WebRequest request) {
        String accepted = request.header("accept");
        return request.method().equals("GET") && accepted != null && accepted.contains("text/html");
    }

    /// @param file the path of the token file on the server
    static WebResponse answer(WebRequest request, String file) {
        String languages = request.header("accept-language");
        boolean chinese = languages != null && languages.startsWith("zh");
        boolean wrong = !request.parameters().getOrDefault("token", "").isEmpty();
        String page = chinese
                ? PAGE.formatted("zh-CN", "此服务器的令牌：", "打开", wrong ? "令牌错误。" : "", "令牌在服务器上的这个文件中：", escaped(file))
                : PAGE.formatted(
                        "en",
                        "Token of this server:",
                        "Open",
                        wrong ? "This token is wrong." : "",
                        "The token is on the server, in",
                        escaped(file));
        return WebResponse.text(
                401,
                "text/html",
                Map.of(
                        "www-authenticate", "Bearer",
                        "cache-control", "no-store",
                        "content-security-policy",
                                "default-src 'none'; style-src 'unsafe-inline'; form-action 'self'; frame-ancestors 'none'"),
                page);
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;");
    }
}

package io.quorate.acceptance.harness;

import io.quorate.harness.Eventually;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

/// HTTP requests to a server on loopback.
public final class Http {
    private Http() {}

    public static HttpRequest.Builder request(int port, String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(Eventually.TIMEOUT);
    }

    public static HttpResponse<String> send(HttpRequest.Builder request) throws IOException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while waiting for " + request.build(), e);
        }
    }

    public static HttpResponse<String> get(int port, String path) throws IOException {
        return send(request(port, path));
    }

    /// The body of a page that must be served with status 200.
    public static String page(int port, String path) throws IOException {
        HttpResponse<String> response = get(port, path);
        if (response.statusCode() != 200) {
            throw new IOException(response + ": " + response.body());
        }
        return response.body();
    }
}

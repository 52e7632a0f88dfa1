package io.quorate.transport.web;

import java.io.IOException;

/// Handles HTTP requests.
public interface WebHandler {
    /// Whether the reply for this path waits for nothing, so that the event loop can give it. That takes less than half
    /// the CPU time of a new thread.
    default boolean isQuick(String path) {
        return false;
    }

    /// Runs on its own thread, so it may block, unless the request is quick and has no body.
    ///
    /// @throws IOException if the request's body cannot be read, which closes the connection
    WebResponse answer(WebRequest request) throws IOException;
}

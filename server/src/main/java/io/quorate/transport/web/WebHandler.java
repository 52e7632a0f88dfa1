package io.quorate.transport.web;

import java.io.IOException;

/// Handles HTTP requests.
public interface WebHandler {
    /// Runs on its own thread, so it may block.
    ///
    /// @throws IOException if the request's body cannot be read, which closes the connection
    WebResponse answer(WebRequest request) throws IOException;
}

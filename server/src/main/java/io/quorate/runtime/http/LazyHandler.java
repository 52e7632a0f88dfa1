package io.quorate.runtime.http;

import io.quorate.transport.web.WebHandler;
import io.quorate.transport.web.WebRequest;
import io.quorate.transport.web.WebResponse;
import java.io.IOException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Creates a handler for the first request, so that loading its classes is not part of the server's start.
final class LazyHandler implements WebHandler {
    private final Supplier<WebHandler> factory;
    private volatile @Nullable WebHandler handler;

    LazyHandler(Supplier<WebHandler> factory) {
        this.factory = factory;
    }

    @Override
    public boolean isQuick(String path) {
        WebHandler created = handler;
        return created != null && created.isQuick(path);
    }

    @Override
    public WebResponse answer(WebRequest request) throws IOException {
        return handler().answer(request);
    }

    private synchronized WebHandler handler() {
        WebHandler created = handler;
        if (created == null) {
            created = factory.get();
            handler = created;
        }
        return created;
    }
}

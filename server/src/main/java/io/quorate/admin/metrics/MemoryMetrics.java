package io.quorate.admin.metrics;

import io.quorate.metrics.Total;
import io.quorate.model.ServerId;
import io.quorate.replica.MemoryUse;
import java.util.function.BiConsumer;

/// The memory limit, and how much of it is used.
final class MemoryMetrics {
    private MemoryMetrics() {}

    static void emit(MemoryUse memory, BiConsumer<String, Object> sink) {
        sink.accept("memory_used_bytes", memory.usedBytes());
        sink.accept("memory_limit_bytes", memory.limitBytes());
        ServerId limiting = memory.limitingServer();
        sink.accept("memory_limit_server", limiting == null ? -1L : limiting.value());
        sink.accept("memory_full", memory.full() ? 1L : 0L);
        sink.accept("memory_refused_writes", new Total(memory.refusedWrites()));
        sink.accept("client_memory_bytes", memory.clients().usedBytes());
        sink.accept("client_memory_limit_bytes", memory.clients().limitBytes());
        sink.accept("memory_refused_requests", new Total(memory.clients().refusedRequests()));
    }
}

package io.quorate.benchmark.load;

import java.io.IOException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/// Writes one key of etcd again and again, with one write in flight. A client consists of several of these.
record EtcdWriter(EtcdGateway gateway, Endpoint member, int client, Duration timeout, WriteRecord record)
        implements Callable<Void> {
    @Override
    public @Nullable Void call() throws InterruptedException {
        while (!record.isFinishing()) {
            write("/writer-" + client);
        }
        return null;
    }

    private void write(String key) throws InterruptedException {
        long begin = System.nanoTime();
        for (boolean retried = false; ; retried = true) {
            try {
                long term = gateway.put(member, key, Znodes.content(key), timeout);
                record.onSuccess(client, begin, retried, term);
                return;
            } catch (HttpTimeoutException _) {
                // The client closes this connection itself, and has waited long enough.
            } catch (EtcdGateway.Rejected _) {
                Thread.sleep(RetryingWriters.RETRY_PAUSE);
            } catch (IOException _) {
                record.onCutOff(client);
                Thread.sleep(RetryingWriters.RETRY_PAUSE);
            }
        }
    }
}

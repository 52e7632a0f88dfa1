package io.quorate.transport.accounts;

import io.quorate.metrics.ClientLoad;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The accounts of the connected clients, and of those that have left since the last sample. Thread-safe.
public final class ClientAccounts {
    /// Further clients share one account. Each takes less than 1 KiB.
    static final int MAX_ACCOUNTS = 10_000;

    /// The subtrees of this many clients are sampled, in at most 100 KiB each.
    private static final int MAX_WITH_PATHS = 20;

    /// What a client's sessions on this server own.
    public record Holdings(int sessions, int watches, int ephemerals) {
        private static final Holdings NONE = new Holdings(0, 0, 0);

        public Holdings plus(Holdings more) {
            return new Holdings(sessions + more.sessions, watches + more.watches, ephemerals + more.ephemerals);
        }
    }

    private final Map<String, ClientAccount> accounts = new HashMap<>();

    /// The account for one more connection, until {@link #release}.
    public synchronized ClientAccount acquire(String client) {
        String name = accounts.size() < MAX_ACCOUNTS || accounts.containsKey(client) ? client : ClientLoad.OTHERS;
        ClientAccount account = accounts.get(name);
        if (account == null) {
            account = new ClientAccount(name);
            account.samplePaths(accounts.size() < MAX_WITH_PATHS);
            accounts.put(name, account);
        }
        account.connections++;
        return account;
    }

    public synchronized void release(ClientAccount account) {
        account.connections--;
    }

    /// The load of each client since the last call, the most expensive first. For one thread.
    public List<ClientLoad> sample(double seconds, Map<ClientAccount, Holdings> holdings) {
        record Row(ClientAccount account, ClientLoad load) {}
        List<Row> rows = new ArrayList<>();
        for (ClientAccount account : all()) {
            ClientLoad load = account.sample(seconds, holdings.getOrDefault(account, Holdings.NONE));
            if (load.costMicros() > 0 || !removeIfUnused(load.client(), account)) {
                rows.add(new Row(account, load));
            }
        }
        rows.sort(
                Comparator.<Row>comparingDouble(row -> -row.load.costMicros()).thenComparing(row -> row.load.client()));
        for (int i = 0; i < rows.size(); i++) {
            rows.get(i).account.samplePaths(i < MAX_WITH_PATHS);
        }
        return rows.stream().map(Row::load).toList();
    }

    private synchronized List<ClientAccount> all() {
        return List.copyOf(accounts.values());
    }

    private synchronized boolean removeIfUnused(String name, ClientAccount account) {
        return account.connections == 0 && accounts.remove(name, account);
    }
}

package io.quorate.subtree;

import io.quorate.client.Client;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.tree.Quota;
import java.util.ArrayList;
import java.util.List;

/// Finds the quotas of a subtree.
public final class Quotas {
    private Quotas() {}

    /// The znodes at and below `top` that have a quota, as far as this client may see.
    public static List<String> within(Client client, String top) throws InterruptedException {
        String rooted = client.chroot().outward(top);
        List<String> paths = new ArrayList<>();
        try {
            SubtreeWalk walk = new SubtreeWalk(
                    client.unrooted(),
                    Quota.ROOT + (rooted.equals("/") ? "" : rooted),
                    SubtreeWalk.ALL,
                    new Omissions());
            for (SubtreeWalk.Found found = walk.next(); found != null; found = walk.next()) {
                String limited = Quota.prefixOfLimits(found.path());
                if (limited != null) {
                    paths.add(client.chroot().inward(limited));
                }
            }
        } catch (RequestException e) {
            if (!e.is(Failure.NO_NODE) && !e.is(Failure.NO_AUTH)) {
                throw e;
            }
        }
        return paths;
    }
}

package io.quorate.client;

import io.quorate.recipe.Mirror;
import io.quorate.recipe.Presence;
import java.util.List;

/// The instances of services: providers register, consumers watch. An instance is the ephemeral znode
/// `path/service/id`.
public final class Registry {
    private final RecipeCalls calls;
    private final String path;

    Registry(RecipeCalls calls, String path) {
        this.calls = calls;
        this.path = path;
    }

    /// Registers an instance until the registration or the coordinator is closed, in each new session again.
    ///
    /// It replaces an instance with the same id without a gap: that of this process before a restart, or an earlier
    /// registration of this coordinator, which is how you change an instance. Changes that others make to its
    /// znode are undone. If this call fails, the earlier
    /// registration stays.
    ///
    /// @throws RequestException if no server answers within the request timeout
    public Registration register(String service, ServiceInstance instance) throws InterruptedException {
        String znode = child(child(path, service), instance.id());
        byte[] json = InstanceJson.write(service, instance, System.currentTimeMillis());
        Presence presence = calls.start(recipes -> recipes.register(znode, json));
        calls.awaitOrDetach(presence, znode);
        return new Registration(calls, presence);
    }

    /// Follows the instances of a service, in the order of their ids. The service need not exist yet. The list
    /// includes instances that are not {@linkplain ServiceInstance#isEnabled enabled}. Needs ZooKeeper 3.6
    /// or later.
    ///
    /// A view with many instances takes changes in batches, at most 200 ms apart.
    ///
    /// An outage can end the sessions of all instances. So for one session timeout after a reconnect, the view
    /// shows its last instances as stale instead of none.
    ///
    /// @throws RequestException if no server answers within the request timeout
    public View<List<ServiceInstance>> watch(String service) throws InterruptedException {
        return View.open(
                calls,
                child(path, service),
                Mirror.Scope.INSTANCES,
                (id, json, version) -> InstanceJson.read(id, json),
                ZnodeList::of);
    }

    private static String child(String parent, String name) {
        if (name.isEmpty() || name.contains("/")) {
            throw new IllegalArgumentException("a service or an id must not be empty or contain /: '" + name + "'");
        }
        String child = (parent.equals("/") ? "" : parent) + "/" + name;
        ZnodePath.check(child);
        return child;
    }
}

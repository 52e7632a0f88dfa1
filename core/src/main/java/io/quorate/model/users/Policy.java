package io.quorate.model.users;

import io.quorate.model.Acl;
import io.quorate.model.Identity;
import io.quorate.model.Stat;
import io.quorate.model.ZnodePath;
import io.quorate.model.users.ProtectedSubtree.Grant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// All users and protected subtrees of an ensemble: the content of the znode {@link #PATH}. Immutable.
public final class Policy {
    public static final String PATH = "/zookeeper/quorate-users";

    /// Admits only the super user, also on ZooKeeper's servers.
    public static final List<Acl> ACL = List.of(new Acl(0, Identity.ANYONE));

    public static final Policy OFF = new Policy(SessionPasswords.ZOOKEEPER, List.of(), List.of());

    private static final String QUOTAS = "/zookeeper/quota";

    /// @param byCredential the grants, by the id of each identity that has them
    private record Guard(ProtectedSubtree subtree, Map<String, List<Grant>> byCredential) {}

    private final SessionPasswords sessions;
    private final boolean isOn;
    private final SortedMap<String, User> users = new TreeMap<>();
    private final SortedMap<String, ProtectedSubtree> subtrees = new TreeMap<>();
    private final Map<Identity, User> byIdentity = new HashMap<>();
    private final Map<Identity, Identity> byLink = new HashMap<>();
    private final RootTable<Guard> guards;

    public Policy(SessionPasswords sessions, Collection<User> users, Collection<ProtectedSubtree> subtrees) {
        this.sessions = sessions;
        this.isOn = !sessions.secret().isEmpty();
        users.forEach(user -> this.users.put(user.name(), user));
        subtrees.forEach(subtree -> this.subtrees.put(subtree.root(), subtree));
        for (User user : users()) {
            user.credentials().forEach(id -> byIdentity.put(user.identityOf(id), user));
            user.links().forEach(link -> byLink.put(link.login(), user.identityOf(link.id())));
        }
        Map<String, Guard> byRoot = new LinkedHashMap<>();
        subtrees().forEach(subtree -> byRoot.put(subtree.root(), guardOf(subtree)));
        guards = new RootTable<>(byRoot);
    }

    private Guard guardOf(ProtectedSubtree subtree) {
        Map<String, List<Grant>> byCredential = new HashMap<>();
        for (Grant grant : subtree.grants()) {
            User user = users.get(grant.user());
            if (user != null) {
                user.credentials()
                        .forEach(id -> byCredential
                                .computeIfAbsent(user.identityOf(id).id(), _ -> new ArrayList<>())
                                .add(grant));
            }
        }
        return new Guard(subtree, byCredential);
    }

    /// A ZooKeeper leader lets any client create the znode. But only the super user can have changed the data of one
    /// that has always had its ACL.
    public static boolean isFromSuperUser(List<Acl> acl, Stat stat) {
        return acl.equals(ACL) && stat.aversion() == 0 && stat.version() != 0;
    }

    public boolean isOn() {
        return isOn;
    }

    public SessionPasswords sessions() {
        return sessions;
    }

    // ---- users

    /// By name.
    public Collection<User> users() {
        return Collections.unmodifiableCollection(users.values());
    }

    public @Nullable User user(String name) {
        return users.get(name);
    }

    public User userOrNew(String name) {
        return users.getOrDefault(name, new User(name, false, List.of(), List.of()));
    }

    /// Null unless the identity is that of a valid credential.
    public @Nullable User userOf(Identity identity) {
        return byIdentity.get(identity);
    }

    /// The identity that a certificate or a SASL login stands for; null if no user is linked to it.
    public @Nullable Identity linkedTo(Identity login) {
        return byLink.get(login);
    }

    /// What a connection gets for a valid credential; nothing for any other identity.
    public List<Identity> identitiesFor(@Nullable Identity credential) {
        User user = credential == null ? null : userOf(credential);
        if (credential == null || user == null) {
            return List.of();
        }
        return user.isAdmin() ? List.of(credential, Identity.SUPER) : List.of(credential);
    }

    // ---- subtrees

    /// By root.
    public Collection<ProtectedSubtree> subtrees() {
        return Collections.unmodifiableCollection(subtrees.values());
    }

    /// Those whose root is below `path`.
    public Collection<ProtectedSubtree> subtreesBelow(String path) {
        String top = path.equals(ZnodePath.ROOT) ? "" : path;
        return Collections.unmodifiableCollection(
                subtrees.subMap(top + '/', top + (char) ('/' + 1)).values());
    }

    public @Nullable ProtectedSubtree subtreeOf(String path) {
        Guard guard = guards.find(path);
        return guard == null ? null : guard.subtree;
    }

    /// What a report may show of a path: of a protected one, only its root.
    public String shown(String path) {
        ProtectedSubtree subtree = subtreeOf(path.startsWith(QUOTAS) ? path.substring(QUOTAS.length()) : path);
        return subtree == null ? path : subtree.root();
    }

    /// The grants of one identity in the subtree of `path`.
    public List<Grant> grantsOf(Identity identity, String path) {
        Guard guard = guards.find(path);
        return guard == null ? List.of() : grantsOf(identity, guard);
    }

    private static List<Grant> grantsOf(Identity identity, Guard guard) {
        return identity.scheme().equals(User.SCHEME)
                ? guard.byCredential.getOrDefault(identity.id(), List.of())
                : List.of();
    }

    /// Null if the client has a grant for the path, or needs none.
    public @Nullable Denial denial(String path, boolean isWrite, List<Identity> identities) {
        Guard guard = guards.find(path);
        if (guard == null) {
            return null;
        }
        for (int i = identities.size() - 1; i >= 0; i--) {
            List<Grant> grants = grantsOf(identities.get(i), guard);
            for (int g = 0; g < grants.size(); g++) {
                if (grants.get(g).covers(path, isWrite)) {
                    return null;
                }
            }
        }
        return identities.contains(Identity.SUPER)
                ? null
                : new Denial(guard.subtree.root(), path, isWrite, guard.subtree.isEnforced(), identities);
    }

    public boolean refuses(String path, boolean isWrite, List<Identity> identities) {
        return refuses(path, isWrite, identities, _ -> {});
    }

    /// Whether the client may not use the path, whatever the ACLs say. Only the super user may use the policy, and
    /// change quotas. To read a quota, a client must be allowed to read its subtree.
    public boolean refuses(String path, boolean isWrite, List<Identity> identities, Consumer<Denial> denials) {
        if (!isOn) {
            return false;
        }
        Denial denial = denial(path, isWrite, identities);
        if (denial != null) {
            denials.accept(denial);
            return denial.wasRefused();
        } else if (ProtectedSubtree.isWithin(path, QUOTAS)) {
            return isWrite
                    ? !identities.contains(Identity.SUPER)
                    : Optional.ofNullable(denial(path.substring(QUOTAS.length()), false, identities))
                            .filter(Denial::wasRefused)
                            .isPresent();
        }
        return path.equals(PATH) && !identities.contains(Identity.SUPER);
    }

    /// Whether a client may read a protected znode that `former` has kept from it.
    public boolean allowsMoreThan(Policy former, List<Identity> identities) {
        return former.subtrees().stream()
                .filter(ProtectedSubtree::isEnforced)
                .map(ProtectedSubtree::root)
                .flatMap(root -> Stream.concat(
                        Stream.of(root),
                        identities.stream()
                                .flatMap(one -> grantsOf(one, root).stream())
                                .map(Grant::path)))
                .anyMatch(path -> former.refuses(path, false, identities) && !refuses(path, false, identities));
    }

    // ---- changes

    public Policy with(SessionPasswords others) {
        return new Policy(others, users(), subtrees());
    }

    /// Adds or replaces a user.
    public Policy with(User user) {
        return new Policy(
                sessions, Stream.concat(users().stream(), Stream.of(user)).toList(), subtrees());
    }

    /// Adds or replaces a subtree.
    public Policy with(ProtectedSubtree subtree) {
        return new Policy(
                sessions,
                users(),
                Stream.concat(subtrees().stream(), Stream.of(subtree)).toList());
    }

    /// Its subtrees stay protected, and its passwords stay revoked.
    public Policy withoutUser(String name) {
        var remains = new User(
                name,
                false,
                userOrNew(name).passwords().stream().map(User.Password::revoked).toList(),
                List.of());
        return new Policy(
                sessions,
                with(remains).users(),
                subtrees().stream()
                        .map(subtree -> subtree.with(subtree.grants().stream()
                                .filter(grant -> !grant.user().equals(name))
                                .toList()))
                        .toList());
    }

    public Policy withoutSubtree(String root) {
        return new Policy(
                sessions,
                users(),
                subtrees().stream().filter(one -> !one.root().equals(root)).toList());
    }
}

package io.quorate.auth;

import io.quorate.model.Acl;
import io.quorate.model.Identity;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Checks ACLs, and resolves the ACL of a request into one that can be stored. Entries only grant permissions:
/// there are no deny entries, and znodes do not inherit ACLs from their parents.
final class AccessControl {
    private static final String WORLD = "world";

    private AccessControl() {}

    /// Whether an entry grants any bit of `permission` to one of `identities`. An empty ACL grants everything.
    /// Undefined permission bits grant nothing.
    static boolean allows(Schemes schemes, @Nullable List<Acl> acl, int permission, List<Identity> identities) {
        if (acl == null || acl.isEmpty()) {
            return true;
        }
        int requestedBits = permission & Acl.ALL;
        for (int i = 0; i < acl.size(); i++) {
            Acl entry = acl.get(i);
            if ((entry.permissions() & requestedBits) != 0 && matchesAny(schemes, entry.identity(), identities)) {
                return true;
            }
        }
        return isSuper(identities);
    }

    private static boolean isSuper(List<Identity> identities) {
        for (int i = 0; i < identities.size(); i++) {
            if (identities.get(i).scheme().equals(Identity.SUPER.scheme())) {
                return true;
            }
        }
        return false;
    }

    private static boolean matchesAny(Schemes schemes, Identity entry, List<Identity> identities) {
        if (entry.equals(Identity.ANYONE)) {
            return true;
        }
        Scheme scheme = schemes.named(entry.scheme());
        if (scheme == null) {
            return false;
        }
        for (int i = 0; i < identities.size(); i++) {
            Identity identity = identities.get(i);
            if (identity.scheme().equals(entry.scheme()) && scheme.matches(identity.id(), entry.id())) {
                return true;
            }
        }
        return false;
    }

    /// See {@link AuthSettings#resolve}.
    static @Nullable List<Acl> resolve(
            Schemes schemes, @Nullable List<@Nullable Acl> requested, List<Identity> identities) {
        if (requested == null || requested.isEmpty()) {
            return null;
        }
        if (requested.size() == 1 && Acl.OPEN.getFirst().equals(requested.getFirst())) {
            return Acl.OPEN;
        }
        List<Acl> resolved = new ArrayList<>(requested.size());
        for (@Nullable Acl entry : new LinkedHashSet<>(requested)) {
            if (entry == null || !resolveEntry(schemes, entry, identities, resolved)) {
                return null;
            }
        }
        return List.copyOf(resolved);
    }

    private static boolean resolveEntry(Schemes schemes, Acl entry, List<Identity> identities, List<Acl> resolved) {
        Identity identity = entry.identity();
        return switch (identity.scheme()) {
            case WORLD -> identity.equals(Identity.ANYONE) && resolved.add(entry);
            case Identity.AUTH -> {
                int before = resolved.size();
                for (Identity own : identities) {
                    Scheme scheme = schemes.named(own.scheme());
                    if (scheme != null && scheme.isAuthenticated()) {
                        resolved.add(new Acl(entry.permissions(), own));
                    }
                }
                yield resolved.size() > before;
            }
            default -> {
                Scheme scheme = schemes.named(identity.scheme());
                yield scheme != null && scheme.isValid(identity.id()) && resolved.add(entry);
            }
        };
    }
}

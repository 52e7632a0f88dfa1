package io.quorate.sasl;

import java.util.function.Predicate;
import javax.security.sasl.SaslException;

/// Accepts a Kerberos principal only if its host is known. Names without a realm, such as password users, are
/// always accepted.
public record KnownHosts(Predicate<String> isKnownHost) implements Naming {
    @Override
    public String of(String principal) throws SaslException {
        Principal parsed = Principal.parse(principal);
        if (!parsed.realm().isEmpty() && !isKnownHost.test(parsed.host())) {
            throw new SaslException(principal + " is not a service principal of a known host");
        }
        return principal;
    }
}

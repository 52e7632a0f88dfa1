package io.quorate.sasl;

import java.util.Locale;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.sasl.SaslException;
import org.ietf.jgss.GSSContext;
import org.ietf.jgss.GSSException;
import org.ietf.jgss.GSSManager;
import org.ietf.jgss.GSSName;
import org.ietf.jgss.Oid;

/// A service principal whose host Java has already looked up. Exchanges with it need no DNS. Thread-safe.
public final class KerberosService {
    private static final String KERBEROS_OID = "1.2.840.113554.1.2.2";

    private final String principal;
    private final GSSName name;

    private KerberosService(String principal, GSSName name) {
        this.principal = principal;
        this.name = name;
    }

    /// Blocks while Java asks DNS for a longer form of the host name.
    ///
    /// @param principal `service/host`
    public static KerberosService lookUp(String principal) throws SaslException {
        Principal parsed = Principal.parse(principal);
        String text = parsed.service() + "@" + parsed.host();
        try {
            return new KerberosService(
                    principal,
                    GSSManager.getInstance().createName(text, GSSName.NT_HOSTBASED_SERVICE, new Oid(KERBEROS_OID)));
        } catch (GSSException e) {
            throw new SaslException("cannot use the principal " + principal, e);
        }
    }

    /// Java may have completed the host's name, and has added the realm.
    boolean isServerOf(KerberosTicket ticket) {
        String server = ticket.getServer().getName().toLowerCase(Locale.ROOT);
        String start = principal.replaceFirst("@.*", "").toLowerCase(Locale.ROOT);
        return server.startsWith(start + "@") || server.startsWith(start + ".");
    }

    GSSContext newContext() throws GSSException {
        return GSSManager.getInstance()
                .createContext(name, new Oid(KERBEROS_OID), null, GSSContext.INDEFINITE_LIFETIME);
    }

    @Override
    public String toString() {
        return principal;
    }
}

package io.quorate.sasl;

import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.sasl.SaslException;

/// A Kerberos principal: `service`, `service@REALM` or `service/host@REALM`.
///
/// @param host empty if there is none
/// @param realm empty if there is none
record Principal(String service, String host, String realm) {
    private static final Pattern FORM = Pattern.compile("([^/@]+)(?:/([^/@]+))?(?:@([^/@]+))?");

    /// @throws SaslException if `text` is not a valid principal
    static Principal parse(String text) throws SaslException {
        Matcher matcher = FORM.matcher(text);
        if (!matcher.matches()) {
            throw new SaslException("\"" + text + "\" is not a Kerberos principal; expected name/host@REALM");
        }
        return new Principal(
                matcher.group(1), Objects.toString(matcher.group(2), ""), Objects.toString(matcher.group(3), ""));
    }

    @Override
    public String toString() {
        return service + (host.isEmpty() ? "" : "/" + host) + (realm.isEmpty() ? "" : "@" + realm);
    }
}

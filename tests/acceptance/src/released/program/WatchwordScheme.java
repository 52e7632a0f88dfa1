package program;

import io.quorate.auth.Authentication;
import io.quorate.auth.Scheme;
import io.quorate.model.Identity;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Clients name themselves and know a watchword: `alice says open`.
public final class WatchwordScheme implements Scheme {
    private static final String WATCHWORD = " says open";

    @Override
    public String word() {
        return "watchword";
    }

    @Override
    public Authentication authenticate(byte[] credentials, String peerAddress) {
        String text = new String(credentials, StandardCharsets.UTF_8);
        if (text.isEmpty()) {
            return new Authentication.Astray("nothing was said from " + peerAddress);
        }
        if (!text.endsWith(WATCHWORD)) {
            return new Authentication.Refused("wrong watchword");
        }
        String name = text.substring(0, text.length() - WATCHWORD.length());
        return new Authentication.Accepted(List.of(new Identity(word(), name)));
    }

    /// An ACL may name everybody whose name begins so: `a*`.
    @Override
    public boolean matches(String id, String named) {
        return named.endsWith("*") ? id.startsWith(named.substring(0, named.length() - 1)) : id.equals(named);
    }

    @Override
    public boolean isValid(String id) {
        return !id.isBlank();
    }

    @Override
    public boolean isAuthenticated() {
        return true;
    }

    @Override
    public String userName(String id) {
        return id + " (by watchword)";
    }
}

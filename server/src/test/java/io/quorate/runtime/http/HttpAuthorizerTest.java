package io.quorate.runtime.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.auth.AuthSettings;
import io.quorate.model.Acl;
import io.quorate.model.Identity;
import io.quorate.transport.web.WebRequest;
import java.io.InputStream;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HttpAuthorizerTest {
    private static String judge(String authorization, List<Acl> acl) {
        Map<String, String> headers = authorization.isEmpty() ? Map.of() : Map.of("authorization", authorization);
        return judge(headers, acl);
    }

    private static String judge(Map<String, String> headers, List<Acl> acl) {
        WebRequest request = new WebRequest(
                "GET", "/", Map.of(), headers, InetAddress.getLoopbackAddress(), null, InputStream.nullInputStream());
        try {
            new HttpAuthorizer(AuthSettings.DEFAULT).check(request, acl);
            return "authorized";
        } catch (CommandRejectedException e) {
            return e.status() + " " + e.getMessage();
        }
    }

    @Test
    void missingOrInvalidCredentialsAreRejected() {
        assertThat(judge("", Acl.OPEN)).isEqualTo("401 Auth info is missing for the command");
        for (String nonsense : List.of("digest", "digest a:b c", "ip 127.0.0.1", "Basic YTpi", "x509", " ")) {
            assertThat(judge(nonsense, Acl.OPEN)).as(nonsense).isEqualTo("401 Not authenticated");
        }
    }

    @Test
    void everyPermissionIsNeeded() {
        Identity here = new Identity("ip", "127.0.0.1");
        assertThat(judge("ip", List.of(new Acl(Acl.ALL, here)))).isEqualTo("authorized");
        assertThat(judge("ip", List.of(new Acl(Acl.ALL & ~Acl.ADMIN, here)))).isEqualTo("403 Not authorized");
        assertThat(judge("digest alice:wonder", List.of(new Acl(Acl.ALL, here))))
                .isEqualTo("403 Not authorized");
        assertThat(judge("digest alice:wonder", Acl.OPEN)).isEqualTo("authorized");
    }

    @Test
    void theClientAddressComesFromTheConnectionNotFromHeaders() {
        List<Acl> acl = List.of(new Acl(Acl.ALL, new Identity("ip", "10.0.0.7")));
        for (String header : List.of("x-forwarded-for", "forwarded", "x-real-ip", "client-ip")) {
            assertThat(judge(Map.of("authorization", "ip", header, "10.0.0.7"), acl))
                    .as(header)
                    .isEqualTo("403 Not authorized");
        }
    }
}

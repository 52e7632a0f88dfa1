package io.quorate.console;

import io.quorate.admin.Logins;
import io.quorate.model.Acl;
import io.quorate.model.Identity;
import io.quorate.runtime.http.HttpAuthorizer;
import io.quorate.runtime.monitoring.LiveServerStats;
import io.quorate.transport.web.WebRequest;
import java.util.List;

/// Applies the rules of the HTTP commands to visitors, who may also have signed in with SASL.
record OperatorCheck(LiveServerStats stats, VisitorSessions visitors, HttpAuthorizer authorizer) {
    /// Whether the reply may have session ids and login names.
    boolean showsSessions(WebRequest request) throws InterruptedException {
        if (Logins.arePublic(stats.config().fourLetterWords())
                || authorizer.mayInspect(request, List.of(), rootAcl())) {
            return true;
        }
        try {
            return authorizer.mayInspect(request, identities(request), rootAcl());
        } catch (HttpErrorException ignored) {
            // The server does not accept this sign-in.
            return false;
        }
    }

    /// @return the identities of the visitor
    /// @throws HttpErrorException unless the visitor may change the ensemble
    List<Identity> require(WebRequest request) throws HttpErrorException, InterruptedException {
        List<Identity> identities = identities(request);
        if (!authorizer.mayOperate(request, identities, rootAcl())) {
            throw authorizer.mayInspect(request, identities, rootAcl())
                    ? new HttpErrorException(403, "Not authorized. Sign in as a user who has all permissions on /.")
                    : rejection();
        }
        return identities;
    }

    /// The same on a server that may have no leader. Only a SASL login needs a session there.
    List<Identity> requireWithoutSession(WebRequest request) throws HttpErrorException, InterruptedException {
        List<Identity> identities = authorizer.identities(request);
        if (authorizer.mayOperate(request, identities, rootAcl())) {
            return identities;
        }
        if (!stats.status().serving()) {
            throw rejection();
        }
        return require(request);
    }

    static HttpErrorException rejection() {
        return new HttpErrorException(
                403,
                "Not authorized. Open Sign in, and enter the token from the server's file admin.token. Or sign in as the"
                        + " super user, or as a user whom the ACL of / names with all permissions.");
    }

    private List<Identity> identities(WebRequest request) throws HttpErrorException, InterruptedException {
        return Visitor.credentials(request).isEmpty()
                ? List.of(HttpAuthorizer.addressOf(request))
                : visitors.visitor(request).identities();
    }

    private List<Acl> rootAcl() {
        return HttpAuthorizer.rootAcl(stats.appliedTree());
    }
}

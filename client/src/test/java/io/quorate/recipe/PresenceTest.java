package io.quorate.recipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.SessionId;
import io.quorate.protocol.client.Request;
import org.junit.jupiter.api.Test;

final class PresenceTest {
    @Test
    void aRegistrationThatMayNotBeReadIsLookedForAgain() {
        var environment = new ScriptedEnvironment();
        var recipes = new Recipes(environment, "", Acl.OPEN, 0);
        recipes.onConnected(new SessionId(1), 60_000, 0);
        var left = recipes.register("/services/a", new byte[0]).leave();

        for (int millis = 0; millis < 12_000; millis += 100) {
            while (!environment.unanswered.isEmpty()) {
                environment.unanswered.remove().accept(Reply.failed(ErrorCode.NO_AUTH.code()));
            }
            environment.runUntil(millis);
        }

        assertThat(left).isDone();
        assertThat(environment.requests)
                .filteredOn(request -> request instanceof Request.Watchable && "/services/a".equals(request.path()))
                .hasSizeGreaterThan(1);
    }
}

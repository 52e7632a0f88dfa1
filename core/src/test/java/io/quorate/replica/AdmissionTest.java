package io.quorate.replica;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.auth.AuthSettings;
import io.quorate.auth.DigestScheme;
import io.quorate.auth.EnsembleScheme;
import io.quorate.auth.IpScheme;
import io.quorate.auth.SaslScheme;
import io.quorate.auth.Scheme;
import io.quorate.auth.Schemes;
import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Authentication and ACL checks, in an ensemble of three that server 3 leads.
class AdmissionTest {
    private static final Request.Auth ALICE = new Request.Auth(0, "digest", "alice:pw".getBytes(UTF_8));

    private final TestEnsemble ensemble = new TestEnsemble(3, new Random(7));
    private final List<HangUpReason> hangUps = new ArrayList<>();

    private TestClient connected(long to) {
        TestClient client = new TestClient("c");
        ensemble.onSay = ensemble.onSay.andThen(say -> {
            if (client.is(say.connection())) {
                client.hear(say.message());
            }
        });
        ensemble.onHangUp = ensemble.onHangUp.andThen(hangUp -> {
            if (client.is(hangUp.connection())) {
                hangUps.add(hangUp.reason());
                client.lost();
            }
        });
        client.connect(ensemble.server(to));
        assertThat(ensemble.runUntil(client::isConnected, 5)).isTrue();
        client.heard.clear();
        return client;
    }

    private void start(AuthSettings settings) {
        ensemble.auth = settings;
        ensemble.startAll();
        assertThat(ensemble.runUntil(ensemble::allServe, 20)).isTrue();
    }

    private static AuthSettings requiring(Set<String> required, Scheme... schemes) {
        return new AuthSettings(false, new Schemes(List.of(schemes)), required, false);
    }

    private ServerMessage.Reply reply(TestClient client, int index) {
        assertThat(ensemble.runUntil(() -> client.heard.size() > index, 5)).isTrue();
        return (ServerMessage.Reply) client.heard.get(index);
    }

    private ErrorCode errorOf(TestClient client, Request request) {
        client.heard.clear();
        client.send(request);
        return reply(client, 0).error();
    }

    private static Request create(String path, List<Acl> acl) {
        return new Request.Create(OpCode.CREATE, path, null, acl, 0, 0);
    }

    // ---- required authentication

    @Test
    void withoutProofTheFirstRequestIsTheLast() {
        start(requiring(Set.of("digest"), new IpScheme(), new DigestScheme("SHA1", "")));
        for (Request request : List.of(
                new Request.Watchable(OpCode.EXISTS, "/", false),
                create("/a", Acl.OPEN),
                new Request.Bare(OpCode.PING),
                new Request.Bare(OpCode.CLOSE_SESSION),
                new Request.Unknown(77))) {
            TestClient client = connected(1);
            int xid = client.send(request);

            assertThat(client.heard)
                    .containsExactly(ServerMessage.Reply.failed(xid, Zxid.ZERO, ErrorCode.SESSION_CLOSED_REQUIRE_AUTH));
            assertThat(client.isConnected()).isFalse();
        }
        assertThat(hangUps).containsOnly(HangUpReason.AUTH_MISSING);
        assertThat(ensemble.server(1).running().status().zxid()).isNotEqualTo(Zxid.ZERO);
    }

    @Test
    void withProofEverythingIsDoneAsEver() {
        start(requiring(Set.of("ensemble", "digest"), new EnsembleScheme(Set.of()), new DigestScheme("SHA1", "")));
        TestClient client = connected(1);

        assertThat(errorOf(client, ALICE)).isEqualTo(ErrorCode.OK);
        assertThat(errorOf(client, create("/a", Acl.OPEN))).isEqualTo(ErrorCode.OK);
        assertThat(client.isConnected()).isTrue();
    }

    @Test
    void anAddressIsProofEnoughIfTheOperatorSaysSo() {
        start(requiring(Set.of("ip"), new IpScheme()));

        assertThat(errorOf(connected(2), create("/a", Acl.OPEN))).isEqualTo(ErrorCode.OK);
    }

    // ---- SASL

    private final List<Effect.Negotiate> tokens = new ArrayList<>();

    private TestClient amongBelievers(AuthSettings settings) {
        ensemble.onNegotiate = tokens::add;
        start(settings);
        return connected(1);
    }

    private void judge(Negotiation outcome) {
        Effect.Negotiate asked = tokens.removeLast();
        ensemble.server(1).post(new Event.Negotiated(asked.connection(), asked.xid(), outcome));
    }

    private static SaslScheme sasl(boolean forgives) {
        return new SaslScheme(Set.of("root"), "", forgives);
    }

    @Test
    void whoHasProvedByTokensWhoItIsIsKnownAsThat() {
        TestClient client = amongBelievers(requiring(Set.of("sasl"), new IpScheme(), sasl(false)));
        int first = client.send(new Request.Sasl(new byte[0]));
        assertThat(client.heard).isEmpty();
        judge(new Negotiation.Continued(new byte[] {1}));
        int second = client.send(new Request.Sasl(new byte[] {2}));
        judge(new Negotiation.Proved(null, "root"));

        assertThat(client.heard)
                .extracting(message -> ((ServerMessage.Reply) message).xid())
                .containsExactly(first, second);
        client.heard.clear();
        client.send(new Request.Bare(OpCode.WHO_AM_I));
        assertThat(reply(client, 0).body())
                .isEqualTo(new Response.Identities(List.of(
                        new Identity("ip", "127.0.0.1"), new Identity("sasl", "root"), new Identity("super", ""))));
    }

    @Test
    void whoFailsToProveItHearsSoAndIsNotKept() {
        TestClient client = amongBelievers(requiring(Set.of(), new IpScheme(), sasl(false)));
        int xid = client.send(new Request.Sasl(new byte[0]));
        judge(new Negotiation.Failed("a guess"));

        assertThat(client.heard)
                .containsExactly(
                        new ServerMessage.Reply(xid, Zxid.ZERO, ErrorCode.AUTH_FAILED, new Response.Token(null)));
        assertThat(hangUps).containsExactly(HangUpReason.AUTH_FAILED);
        assertThat(ensemble.negotiationsEnded).hasSize(1);
    }

    @Test
    void whoFailsMayGoOnAsAStrangerIfTheOperatorWantsThat() {
        TestClient client = amongBelievers(requiring(Set.of(), new IpScheme(), sasl(true)));
        client.send(new Request.Sasl(new byte[0]));
        judge(new Negotiation.Failed("a guess"));

        assertThat(reply(client, 0).error()).isEqualTo(ErrorCode.OK);
        assertThat(errorOf(client, create("/a", Acl.OPEN))).isEqualTo(ErrorCode.OK);
    }

    @Test
    void whoDoesNotWaitForAnAnswerIsNotJudged() {
        TestClient client = amongBelievers(requiring(Set.of(), new IpScheme(), sasl(false)));
        client.send(new Request.Sasl(new byte[0]));
        client.send(new Request.Sasl(new byte[0]));

        assertThat(tokens).hasSize(1);
        assertThat(client.isConnected()).isFalse();
        // The result arrives after the connection was closed.
        judge(new Negotiation.Proved(null, "alice"));
    }

    // ---- the ensemble scheme

    @Test
    void whoWantsAnotherEnsembleIsSentOnWithoutAWord() {
        start(requiring(Set.of(), new EnsembleScheme(Set.of("blue", "azure"))));
        TestClient client = connected(1);

        assertThat(errorOf(client, new Request.Auth(0, "ensemble", "azure".getBytes(UTF_8))))
                .isEqualTo(ErrorCode.OK);
        assertThat(errorOf(client, new Request.Auth(0, "ensemble", null))).isEqualTo(ErrorCode.OK);
        assertThat(errorOf(client, new Request.Bare(OpCode.WHO_AM_I))).isEqualTo(ErrorCode.OK);
        client.heard.clear();
        client.send(new Request.Auth(0, "ensemble", "red".getBytes(UTF_8)));

        assertThat(client.heard).isEmpty();
        assertThat(hangUps).containsExactly(HangUpReason.WRONG_ENSEMBLE);
    }

    // ---- a closed root

    @Test
    void aTreeThatBeginsClosedIsClosedBeforeTheFirstClientComes() {
        start(new AuthSettings(false, Schemes.USUAL, Set.of(), false, true));
        TestClient early = connected(1);
        assertThat(errorOf(early, create("/a", Acl.OPEN))).isEqualTo(ErrorCode.NO_AUTH);
        assertThat(errorOf(early, new Request.Watchable(OpCode.EXISTS, "/", false)))
                .isEqualTo(ErrorCode.OK);
    }

    // ---- ACLs

    @Test
    void whatIsRevokedIsRevokedBeforeItIsCommitted() {
        start(AuthSettings.DEFAULT);
        TestClient owner = connected(3);
        TestClient other = connected(3);
        assertThat(errorOf(owner, ALICE)).isEqualTo(ErrorCode.OK);
        assertThat(errorOf(owner, create("/a", Acl.OPEN))).isEqualTo(ErrorCode.OK);
        owner.heard.clear();
        other.heard.clear();
        List<Acl> mine = List.of(new Acl(Acl.ALL, new Identity(Identity.AUTH, "")));
        owner.send(new Request.SetAcl("/a", mine, -1));
        other.send(new Request.SetData("/a", null, -1));
        other.send(create("/a/b", Acl.OPEN));
        other.send(new Request.SetAcl("/a", Acl.OPEN, -1));
        assertThat(owner.heard).isEmpty();

        assertThat(reply(owner, 0).error()).isEqualTo(ErrorCode.OK);
        for (int i = 0; i < 3; i++) {
            assertThat(reply(other, i).error()).isEqualTo(ErrorCode.NO_AUTH);
        }
    }

    @Test
    void aWatchTellsOnlyOfZnodesThatItsClientMayRead() {
        start(AuthSettings.DEFAULT);
        TestClient owner = connected(3);
        TestClient other = connected(3);
        assertThat(errorOf(owner, ALICE)).isEqualTo(ErrorCode.OK);
        assertThat(errorOf(other, new Request.WatchSelection(OpCode.ADD_WATCH, "/", 1)))
                .isEqualTo(ErrorCode.OK);
        other.heard.clear();
        List<Acl> mine = List.of(new Acl(Acl.ALL, new Identity(Identity.AUTH, "")));
        assertThat(errorOf(owner, create("/secret", mine))).isEqualTo(ErrorCode.OK);
        assertThat(errorOf(owner, new Request.SetData("/secret", null, -1))).isEqualTo(ErrorCode.OK);
        assertThat(errorOf(owner, new Request.Delete("/secret", -1))).isEqualTo(ErrorCode.OK);
        assertThat(errorOf(owner, create("/open", Acl.OPEN))).isEqualTo(ErrorCode.OK);

        assertThat(ensemble.runUntil(() -> !other.heard.isEmpty(), 5)).isTrue();
        assertThat(other.heard)
                .extracting(message -> ((ServerMessage.Notification) message).path())
                .containsExactly("/open");
    }

    // ---- eager checks

    private TestClient amongPrivateZnodes(long server, boolean eager) {
        start(new AuthSettings(false, Schemes.USUAL, Set.of(), eager));
        TestClient owner = connected(3);
        assertThat(errorOf(owner, ALICE)).isEqualTo(ErrorCode.OK);
        List<Acl> mine = List.of(new Acl(Acl.ALL, new Identity(Identity.AUTH, "")));
        assertThat(errorOf(owner, create("/mine", mine))).isEqualTo(ErrorCode.OK);
        ensemble.run(500);
        return connected(server);
    }

    private Zxid lastZxid() {
        return ensemble.server(3).running().status().zxid();
    }

    private static final List<Request> HOPELESS = List.of(
            create("/mine/a", Acl.OPEN),
            new Request.Create(OpCode.CREATE2, "/mine/a", null, Acl.OPEN, 0, 0),
            new Request.Delete("/mine/a", -1),
            new Request.SetData("/mine", null, -1),
            new Request.SetAcl("/mine", Acl.OPEN, -1));

    @Test
    void aFollowerThatIsToldToSparesTheLeaderWhatIsHopeless() {
        TestClient stranger = amongPrivateZnodes(1, true);
        Zxid before = lastZxid();
        for (Request request : HOPELESS) {
            stranger.heard.clear();
            int xid = stranger.send(request);
            assertThat(stranger.heard)
                    .as("%s", request)
                    .containsExactly(ServerMessage.Reply.failed(xid, Zxid.ZERO, ErrorCode.NO_AUTH));
        }
        ensemble.run(500);
        assertThat(lastZxid()).isEqualTo(before);
        assertThat(stranger.isConnected()).isTrue();
    }

    @Test
    void othersLetTheLeaderSaySo() {
        TestClient stranger = amongPrivateZnodes(1, false);
        for (Request request : HOPELESS) {
            Zxid before = lastZxid();
            assertThat(errorOf(stranger, request)).as("%s", request).isEqualTo(ErrorCode.NO_AUTH);
            assertThat(lastZxid()).as("%s", request).isEqualTo(before.next());
        }
    }

    @Test
    void whatIsNotThereAndWhatIsNotLookedUpGoesToTheLeader() {
        TestClient stranger = amongPrivateZnodes(1, true);
        Request multi = new Request.Multi(OpCode.MULTI, List.of(create("/mine/a", Acl.OPEN)));
        Zxid before = lastZxid();

        assertThat(errorOf(stranger, new Request.SetData("/none", null, -1))).isEqualTo(ErrorCode.NO_NODE);
        assertThat(errorOf(stranger, create("no path", Acl.OPEN))).isEqualTo(ErrorCode.BAD_ARGUMENTS);
        assertThat(errorOf(stranger, multi)).isIn(ErrorCode.OK, ErrorCode.NO_AUTH);
        assertThat(lastZxid()).isEqualTo(before.next().next().next());
        assertThat(errorOf(stranger, create("/open", Acl.OPEN))).isEqualTo(ErrorCode.OK);
    }

    @Test
    void whileSomethingOfTheClientIsUnderWayTheLeaderDecides() {
        TestClient owner = amongPrivateZnodes(1, true);
        assertThat(errorOf(owner, ALICE)).isEqualTo(ErrorCode.OK);
        assertThat(errorOf(owner, new Request.SetAcl("/mine", Acl.READ_ONLY, -1)))
                .isEqualTo(ErrorCode.OK);
        owner.heard.clear();
        // In the follower's tree, the znode is read-only.
        owner.send(create("/first", Acl.OPEN));
        owner.send(new Request.SetData("/mine", null, -1));

        assertThat(reply(owner, 0).error()).isEqualTo(ErrorCode.OK);
        assertThat(reply(owner, 1).error()).isEqualTo(ErrorCode.NO_AUTH);
        assertThat(reply(owner, 1).zxid()).isNotEqualTo(Zxid.ZERO);
    }

    @Test
    void aConnectionCannotCollectIdentitiesWithoutEnd() {
        start(AuthSettings.DEFAULT);
        TestClient client = connected(1);
        for (int i = 0; i < 1000; i++) {
            client.send(new Request.Auth(0, "digest", ("user" + i + ":pw").getBytes(UTF_8)));
        }
        assertThat(hangUps).isEmpty();

        client.send(new Request.Auth(0, "digest", ("x".repeat(600_000) + ":pw").getBytes(UTF_8)));
        assertThat(hangUps).containsExactly(HangUpReason.AUTH_FAILED);
    }
}

package io.quorate.survey;

import io.quorate.admin.conditions.ConditionKind;
import io.quorate.client.ServerAddress;
import io.quorate.model.ServerId;
import io.quorate.probe.ClosedException;
import io.quorate.probe.RunningServer;
import io.quorate.zab.quorum.EnsembleConfig;
import org.jspecify.annotations.Nullable;

/// One server in a {@link Survey}.
///
/// @param id null if it is unknown
/// @param config the members as this server knows them; null if it does not tell
/// @param isNamed whether the user or the installation has named it, and not another server
/// @param sync `NONE` unless the survey has checked it
public record SurveyedServer(
        RunningServer replies,
        @Nullable ServerId id,
        @Nullable EnsembleConfig config,
        boolean isNamed,
        SyncCheck sync) {

    public static SurveyedServer of(RunningServer replies) {
        return new SurveyedServer(replies, null, null, true, SyncCheck.NONE);
    }

    public SurveyedServer withIdentity(@Nullable ServerId known, @Nullable EnsembleConfig members) {
        return new SurveyedServer(replies, known, members, isNamed, sync);
    }

    public SurveyedServer withId(@Nullable ServerId known) {
        return withIdentity(known, config);
    }

    public SurveyedServer withReplies(RunningServer newer) {
        return new SurveyedServer(newer, id, config, isNamed, sync);
    }

    public SurveyedServer withSync(SyncCheck check) {
        return new SurveyedServer(replies, id, config, isNamed, check);
    }

    public SurveyedServer unnamed() {
        return new SurveyedServer(replies, id, config, false, sync);
    }

    public ServerAddress address() {
        return replies.address();
    }

    public ObservedState state() {
        return ObservedState.of(replies);
    }

    public boolean isStandalone() {
        return replies.is("standalone");
    }

    /// Whether the survey's session was opened by the server with this id.
    public boolean hasSessionOf(ServerId server) {
        return sync.session().isMadeBy(server);
    }

    /// Why it does not count for a quorum, as the rest of a sentence that begins with its name.
    public String problem() {
        String timeout = " within " + SyncCheck.TIMEOUT_MILLIS / 1000 + " s";
        if (!sync.obstacle().isEmpty()) {
            return "cannot be checked";
        }
        if (sync.isInSync()) {
            return "completes no flush" + timeout;
        }
        return switch (state()) {
            case DEDICATED_LEADER ->
                ReportedConditions.reports(replies, ConditionKind.DISK_STALLED)
                        ? "completes no flush"
                        : "leads with leaderServes=no, and none of its followers was found";
            case CLOSES_CONNECTIONS -> ClosedException.REASON + " (see maxClientCnxns)";
            case REFUSES_TLS, TIMED_OUT, DOWN -> "does not reply";
            case STANDALONE -> "is standalone";
            case READ_ONLY, LOOKING ->
                ReportedConditions.reports(replies, ConditionKind.REJOINING)
                        ? "is rejoining, or waits for a voter that is"
                        : "has no leader";
            case LEADER, FOLLOWER, OBSERVER -> "completes no sync" + timeout;
            case NOT_WHITELISTED, UNRECOGNIZED -> "serves no clients";
        };
    }
}

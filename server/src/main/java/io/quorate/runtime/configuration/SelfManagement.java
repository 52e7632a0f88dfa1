package io.quorate.runtime.configuration;

import io.quorate.model.ServerId;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.Member;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// What a server does by itself, for a supervisor that only starts and stops processes.
///
/// @param stopKeepsQuorum whether a stop waits until the ensemble can spare this server
/// @param permanent the voters that stay members while they are down; empty if all do
/// @param temporary this server's line in `zoo.cfg`, if it is a voter only while it runs
public record SelfManagement(
        boolean stopKeepsQuorum,
        Set<ServerId> permanent,
        @Nullable Member temporary) {
    public static final SelfManagement NONE = new SelfManagement(false, Set.of(), null);

    private static final String STOP = "stopKeepsQuorum";
    private static final String PERMANENT = "permanentServers";
    private static final int MIN_PERMANENT = 2;

    public SelfManagement {
        permanent = Set.copyOf(permanent);
    }

    public boolean isEnabled() {
        return stopKeepsQuorum || !permanent.isEmpty();
    }

    static boolean isEnabledIn(ConfigValues values) throws InvalidConfigException {
        return values.flag(STOP, false) || values.text(PERMANENT) != null;
    }

    /// Whether the ensemble removes this voter while it is down.
    public boolean isTemporary(ServerId voter) {
        return !permanent.isEmpty() && !permanent.contains(voter);
    }

    /// @param self null if there is no `myid`
    static SelfManagement read(ConfigValues values, Map<String, String> entries, @Nullable ServerId self)
            throws InvalidConfigException {
        boolean stopKeepsQuorum = values.flag(STOP, false);
        String text = values.text(PERMANENT);
        if (text == null) {
            return new SelfManagement(stopKeepsQuorum, Set.of(), null);
        }
        EnsembleConfig listed = DynamicFiles.listed(entries);
        Set<ServerId> permanent = permanent(text, listed);
        if (!values.flag("reconfigEnabled", false) || values.text("reconfigDirectory") == null) {
            throw new InvalidConfigException(PERMANENT + " needs reconfigEnabled=true and a reconfigDirectory");
        }
        Member own = self != null && listed.isVoter(self) && !permanent.contains(self) ? listed.member(self) : null;
        if (own != null && !own.hasClientAddress()) {
            throw new InvalidConfigException("server." + self + " is not in " + PERMANENT
                    + ", so its line needs a client port to join with, such as ;2181 at its end");
        }
        return new SelfManagement(stopKeepsQuorum, permanent, own);
    }

    private static Set<ServerId> permanent(String text, EnsembleConfig listed) throws InvalidConfigException {
        List<String> words = ConfigValues.commaSeparated(text);
        Set<ServerId> ids = words.stream().allMatch(word -> word.matches("\\d{1,18}"))
                ? words.stream().map(Long::parseLong).map(ServerId::new).collect(Collectors.toSet())
                : Set.of();
        if (ids.size() < MIN_PERMANENT || !listed.voterIds().containsAll(ids)) {
            throw InvalidConfigException.badValue(
                    PERMANENT, text, "the ids of two or more participants in this file, such as 1,2,3");
        }
        return ids;
    }
}

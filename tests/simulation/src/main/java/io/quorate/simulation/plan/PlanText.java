package io.quorate.simulation.plan;

import io.quorate.replica.EpochLimits;
import io.quorate.replica.FailoverSettings;
import io.quorate.replica.GuardSettings;
import io.quorate.replica.NewSessions;
import io.quorate.replica.ServiceSettings;
import io.quorate.simulation.world.EnsembleSettings;
import io.quorate.simulation.world.Membership;
import io.quorate.simulation.world.ZooKeeperPeers;
import io.quorate.storage.directory.StorageSettings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The text form of a plan: `key number` lines, an empty line, then one action per line. `#` starts a comment.
public final class PlanText {
    private PlanText() {}

    public static String write(Plan plan) {
        StringBuilder text = new StringBuilder();
        settings(plan)
                .forEach((key, value) ->
                        text.append(key).append(' ').append(value).append('\n'));
        text.append('\n');
        plan.actions().forEach(action -> text.append(action).append('\n'));
        return text.toString();
    }

    private static Map<String, Long> settings(Plan plan) {
        EnsembleSettings setting = plan.setting();
        StorageSettings storage = setting.storage();
        Map<String, Long> settings = new LinkedHashMap<>();
        settings.put("seed", plan.seed());
        settings.put("servers", (long) setting.servers());
        settings.put("clients", (long) plan.clients());
        settings.put("calmAtMillis", plan.calmAtMillis());
        settings.put("tickMillis", (long) setting.tickMillis());
        settings.put("initLimitTicks", (long) setting.initLimitTicks());
        settings.put("syncLimitTicks", (long) setting.syncLimitTicks());
        settings.put("snapCount", (long) setting.snapCount());
        settings.put("snapSizeBytes", setting.snapSizeBytes());
        settings.put("epochHandOver", setting.epoch().handOver());
        settings.put("epochLast", setting.epoch().last());
        settings.put("others", setting.others().servers());
        settings.put("otherFaults", setting.others().bugBits());
        settings.put("otherLevels", (long) setting.others().maxDepth());
        settings.put("recentTxns", (long) setting.recentTxns());
        settings.put("latencyMicros", (long) setting.latencyMicros());
        settings.put("flushMicros", (long) setting.flushMicros());
        ServiceSettings service = setting.service();
        settings.put("linearizableReads", service.linearizableReads() ? 1L : 0);
        settings.put("localSessions", service.newSessions() == NewSessions.GLOBAL ? 0L : 1);
        settings.put("upgrades", service.newSessions() == NewSessions.UPGRADABLE ? 1L : 0);
        settings.put("readOnlyMode", service.readOnlyMode() ? 1L : 0);
        settings.put("extensions", setting.extensions() ? 1L : 0);
        settings.put("preallocBytes", storage.preallocBytes());
        settings.put("logSizeLimitBytes", storage.logSizeLimitBytes());
        Membership membership = setting.membership();
        settings.put("reconfigurable", membership.reconfigurable() ? 1L : 0);
        settings.put("observers", (long) membership.observers());
        settings.put("spares", (long) membership.spares());
        settings.put("observerMasters", membership.observerMasters() ? 1L : 0);
        settings.put("groups", (long) membership.groups());
        settings.put("bytesPerSecond", setting.bytesPerSecond());
        settings.put("maxHoldMillis", (long) setting.failover().maxHoldMillis());
        settings.put("leaderTimeoutMillis", (long) setting.failover().leaderTimeoutMillis());
        settings.put("healsFromPeers", setting.guards().healsFromPeers() ? 1L : 0);
        settings.put("memoryLimitBytes", setting.guards().memoryLimitBytes());
        settings.put("proxies", setting.proxies() ? 1L : 0);
        settings.put("snapshotsOnly", setting.snapshotsOnly() ? 1L : 0);
        return settings;
    }

    /// @throws IllegalArgumentException if a line is invalid; the message quotes the line
    public static Plan read(String text) {
        Map<String, Long> settings = new LinkedHashMap<>();
        List<Action> actions = new ArrayList<>();
        for (String line : text.lines().toList()) {
            String content = line.replaceFirst("#.*", "").strip();
            try {
                if (!content.isEmpty() && Character.isDigit(content.charAt(0))) {
                    actions.add(Action.parse(content));
                } else if (!content.isEmpty()) {
                    int blank = content.indexOf(' ');
                    settings.put(
                            content.substring(0, Math.max(0, blank)),
                            Long.parseLong(content.substring(blank + 1).strip()));
                }
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("invalid line '" + line + "': " + e.getMessage(), e);
            }
        }
        return plan(settings, actions);
    }

    private static Plan plan(Map<String, Long> keys, List<Action> actions) {
        EnsembleSettings.Builder settings = new EnsembleSettings.Builder();
        settings.preallocBytes = take(keys, "preallocBytes");
        settings.logSizeLimitBytes = take(keys, "logSizeLimitBytes");
        settings.recentTxns = (int) take(keys, "recentTxns");
        settings.linearizableReads = take(keys, "linearizableReads") != 0;
        settings.newSessions = newSessions(take(keys, "localSessions") != 0, take(keys, "upgrades") != 0);
        settings.readOnlyMode = take(keys, "readOnlyMode") != 0;
        settings.servers = (int) take(keys, "servers");
        settings.tickMillis = (int) take(keys, "tickMillis");
        settings.initLimitTicks = (int) take(keys, "initLimitTicks");
        settings.syncLimitTicks = (int) take(keys, "syncLimitTicks");
        settings.snapCount = (int) take(keys, "snapCount");
        settings.snapSizeBytes = take(keys, "snapSizeBytes");
        settings.epoch = new EpochLimits(take(keys, "epochHandOver"), take(keys, "epochLast"));
        settings.latencyMicros = (int) take(keys, "latencyMicros");
        settings.flushMicros = (int) take(keys, "flushMicros");
        settings.extensions = take(keys, "extensions") != 0;
        settings.others =
                ZooKeeperPeers.of(take(keys, "others"), take(keys, "otherFaults"), (int) take(keys, "otherLevels"));
        settings.membership = new Membership(
                take(keys, "reconfigurable") != 0,
                (int) take(keys, "observers"),
                (int) take(keys, "spares"),
                take(keys, "observerMasters") != 0,
                (int) take(keys, "groups"));
        settings.bytesPerSecond = take(keys, "bytesPerSecond");
        settings.failover =
                new FailoverSettings((int) take(keys, "maxHoldMillis"), (int) take(keys, "leaderTimeoutMillis"));
        settings.guards = new GuardSettings(take(keys, "healsFromPeers") != 0, take(keys, "memoryLimitBytes"));
        settings.proxies = take(keys, "proxies") != 0;
        settings.snapshotsOnly = take(keys, "snapshotsOnly") != 0;
        Plan plan = new Plan(
                take(keys, "seed"), settings.build(), (int) take(keys, "clients"), take(keys, "calmAtMillis"), actions);
        if (!keys.isEmpty()) {
            throw new IllegalArgumentException("the plan has unknown keys: " + keys.keySet());
        }
        return plan;
    }

    private static NewSessions newSessions(boolean local, boolean upgrades) {
        if (!local) {
            return NewSessions.GLOBAL;
        }
        return upgrades ? NewSessions.UPGRADABLE : NewSessions.LOCAL;
    }

    private static long take(Map<String, Long> keys, String key) {
        Long value = keys.remove(key);
        if (value == null) {
            throw new IllegalArgumentException("the plan lacks the key " + key);
        }
        return value;
    }
}

package io.quorate.replica.fairness;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.model.Acl;
import io.quorate.model.Stat;
import io.quorate.model.ZnodePath;
import io.quorate.tree.Tree;
import io.quorate.tree.Znode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// An operator's rule for one client. All rules are lines of the znode {@link #PATH}, so they are as durable as any
/// write, and ZooKeeper's servers replicate them too. That znode and its parent are read-only, except for the super
/// user.
///
/// @param client a name of {@link ClientNames}
/// @param perSecond the requests that a limit allows on each server; 0 for other actions
/// @param sinceMillis when the rule was made, in Unix time
/// @param untilMillis when it ends; 0 if it does not
public record ClientRule(Action action, String client, int perSecond, long sinceMillis, long untilMillis) {
    public static final String PATH = ZnodePath.CLIENT_RULES + "/rules";

    /// Servers ignore further lines.
    public static final int MAX_RULES = 1000;

    private static final Pattern LINE =
            Pattern.compile("(CLOSE|DRY_RUN|LIMIT|REFUSE) (\\d{1,9}) (\\d{1,18}) (\\d{1,18}) (.+)");

    /// What a rule does.
    public enum Action {
        /// Each server closes the sessions of the connected client once, when it first sees the rule.
        CLOSE,
        /// Counts the requests beyond the rate.
        DRY_RUN,
        /// Delays the requests beyond the rate.
        LIMIT,
        /// Closes the client's connections, and rejects new ones.
        REFUSE
    }

    public boolean hasEnded(long wallMillis) {
        return untilMillis != 0 && wallMillis >= untilMillis;
    }

    /// The rules in `tree`, including those that have ended.
    public static List<ClientRule> in(Tree tree) {
        Znode znode = tree.find(PATH);
        byte[] data = znode == null || !isFromOperator(znode.acl(), znode.stat()) ? null : znode.data();
        return data == null ? List.of() : decode(data);
    }

    /// A ZooKeeper leader lets any client create the znode, with any data and ACL. But only the super user can have
    /// changed the data of a znode that has always been read-only.
    public static boolean isFromOperator(List<Acl> acl, Stat stat) {
        return acl.equals(Acl.READ_ONLY) && stat.aversion() == 0 && stat.version() != 0;
    }

    /// Skips unknown lines, which a later release may have written.
    public static List<ClientRule> decode(byte[] data) {
        List<ClientRule> rules = new ArrayList<>();
        for (String text : new String(data, UTF_8).lines().limit(MAX_RULES).toList()) {
            Matcher line = LINE.matcher(text);
            if (line.matches()) {
                rules.add(new ClientRule(
                        Action.valueOf(line.group(1)),
                        line.group(5),
                        Integer.parseInt(line.group(2)),
                        Long.parseLong(line.group(3)),
                        Long.parseLong(line.group(4))));
            }
        }
        return rules;
    }

    public static byte[] encode(List<ClientRule> rules) {
        return rules.stream()
                .map(ClientRule::line)
                .collect(Collectors.joining())
                .getBytes(UTF_8);
    }

    private String line() {
        return action + " " + perSecond + " " + sinceMillis + " " + untilMillis + " " + client + "\n";
    }
}

package io.quorate.simulation.recipe;

import io.quorate.recipe.Mirror;
import io.quorate.recipe.SortedZnodes;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.report.InvariantViolation;
import io.quorate.tree.Znode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A view that is compared with the committed state whenever it has caught up.
final class CheckedView implements Mirror.Listener<CheckedView.Child> {
    record Child(String name, String data) {
        @Override
        public String toString() {
            return name + "=" + data;
        }
    }

    private final Stage stage;
    private final RecipeClient client;
    private final Registrations registrations;
    private final String path;
    private final Mirror.Scope scope;
    private final boolean isService;
    private final long changeBeforeStart;
    private final Mirror<Child> mirror;

    /// The zxid at which each child was read last.
    private final Map<String, Long> readAt = new HashMap<>();

    private List<Child> shown = List.of();
    private boolean stale = true;
    private boolean closed;

    /// The number of the connection on which the view became complete, or 0.
    private int firstConnection;

    /// The change with which `shown` was compared last, or -1 if the view has changed since.
    private long comparedZxid = -1;

    private long laggingBehindZxid;
    private long laggingSinceNanos;

    CheckedView(Stage stage, RecipeClient client, Registrations registrations, String path, Mirror.Scope scope) {
        this.scope = scope;
        this.stage = stage;
        this.client = client;
        this.registrations = registrations;
        this.path = path;
        changeBeforeStart = stage.truth.lastChangeInTree(path);
        isService = scope == Mirror.Scope.INSTANCES;
        client.process.note(() -> "WATCHES " + scope + " " + path);
        mirror = client.recipes.mirror(path, scope, this);
    }

    @Override
    public Child decode(String znode, byte @Nullable [] data, int version) {
        String name = (Stage.CHROOT + znode).substring(path.length()).replaceFirst("^/", "");
        readAt.put(name, client.seenZxid());
        return new Child(name, Truth.text(data));
    }

    @Override
    public void onChange(SortedZnodes<Child> znodes, boolean nowStale) {
        List<Child> children = new ArrayList<>();
        znodes.forEach(znode -> children.add(znode.value()));
        client.process.note(() -> "SEES " + children + " in " + path + (nowStale ? ", stale" : ""));
        for (Child child : shown) {
            if (isService
                    && children.stream().noneMatch(other -> other.name().equals(child.name()))
                    && !registrations.wasMissingAfter(
                            path + "/" + child.name(), readAt.getOrDefault(child.name(), 0L))) {
                throw Guarantee.R_VIEW_GAP.violation("%s has dropped %s, which was never missing", this, child);
            }
        }
        if (children.isEmpty() && !shown.isEmpty() && bridges()) {
            throw Guarantee.R_VIEW_GAP.violation("%s is empty right after a reconnect", this);
        }
        if (path.equals(Multis.TREE) && !nowStale && !children.isEmpty()) {
            if (!Multis.isWhole(children)) {
                throw Guarantee.R_VIEW.violation("%s shows a part of a multi: %s", this, children);
            }
            stage.count(Situation.VIEW_SHOWED_A_MULTI);
        }
        if (nowStale && !stale && !closed) {
            stage.count(Situation.VIEW_BECAME_STALE);
        }
        if (!nowStale && firstConnection == 0) {
            firstConnection = client.connections();
            if (client.seenZxid() < changeBeforeStart) {
                throw Guarantee.R_VIEW.violation("%s begins with a state that was already outdated", this);
            }
        }
        shown = children;
        stale = nowStale;
        comparedZxid = -1;
        laggingSinceNanos = stage.now();
    }

    /// Whether the instances may still be on their way back from an outage.
    private boolean bridges() {
        return isService
                && client.connections() > firstConnection
                && client.connectedForNanos() < client.timeoutNanos();
    }

    void close() {
        client.process.note(() -> "STOPS WATCHING " + path);
        closed = true;
        mirror.cancel();
    }

    /// Called after each step of the process.
    void poll() {
        if (mirror.result().isCompletedExceptionally()) {
            throw Application.unexpected(toString(), mirror.result());
        }
        if (!stale && !client.isConnected()) {
            throw Guarantee.R_VIEW_STALE.violation("%s has no connection, and is not stale", this);
        }
        long changeZxid = stage.truth.lastChangeInTree(path);
        if (comparedZxid == changeZxid) {
            return;
        }
        if (laggingBehindZxid != changeZxid) {
            laggingBehindZxid = changeZxid;
            laggingSinceNanos = stage.now();
        }
        if (client.hasCaughtUpWith(path) && client.seenZxid() >= changeZxid && !mirror.awaitsNextRound()) {
            compare();
            comparedZxid = changeZxid;
        } else if (!stale
                && Math.min(stage.now() - laggingSinceNanos, client.process.runningNanos()) > client.timeoutNanos() / 2
                && !shown.equals(committed())) {
            throw Guarantee.R_VIEW_STALE.violation("%s is outdated for half a session timeout, and is not stale", this);
        }
    }

    private void compare() {
        if (isRight()) {
            stage.count(
                    switch (scope) {
                        case CHILDREN, INSTANCES -> Situation.VIEW_COMPARED;
                        case ZNODE -> Situation.VIEW_OF_A_ZNODE_COMPARED;
                        case TREE -> Situation.VIEW_OF_A_TREE_COMPARED;
                    });
        } else if (stale && isService && committed().isEmpty() && client.connections() > firstConnection) {
            stage.count(Situation.VIEW_WITHHELD_AN_EMPTY_LIST);
        } else {
            throw wrong();
        }
    }

    boolean isRight() {
        return !stale && mirror.result().isDone() && shown.equals(committed());
    }

    InvariantViolation wrong() {
        return Guarantee.R_VIEW.violation(
                "%s shows %s%s, expected %s", this, shown, stale ? " and is stale" : "", committed());
    }

    private List<Child> committed() {
        List<Child> znodes = new ArrayList<>();
        Znode top = stage.truth.tree().find(path);
        if (top != null && (scope == Mirror.Scope.ZNODE || scope == Mirror.Scope.TREE)) {
            znodes.add(new Child("", Truth.text(top.data())));
        }
        if (top != null && scope != Mirror.Scope.ZNODE) {
            addChildren(top, "", znodes);
        }
        znodes.sort(Comparator.comparing(Child::name));
        return znodes;
    }

    private void addChildren(Znode parent, String prefix, List<Child> znodes) {
        for (Znode child : parent.childZnodes()) {
            znodes.add(new Child(prefix + child.nameString(), Truth.text(child.data())));
            if (scope == Mirror.Scope.TREE) {
                addChildren(child, prefix + child.nameString() + "/", znodes);
            }
        }
    }

    @Override
    public String toString() {
        return "the view of " + client.process + " on " + scope + " " + path;
    }
}

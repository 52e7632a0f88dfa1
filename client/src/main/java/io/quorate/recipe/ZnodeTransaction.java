package io.quorate.recipe;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.model.ZnodePath;
import io.quorate.protocol.client.Request;
import io.quorate.recipe.ZnodeWrite.Outcome;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Applies changes in one txn, with the persistent parents that they need, at most once. The txn does not depend on
/// data that was read, so writes of other clients cannot starve it. It fails with the error of the first change that
/// the servers reject.
///
/// After a lost reply it repeats the txn only if a znode shows that the txn was not applied: see {@link LostWrite}.
///
/// As a rule it sends only the txn, and assumes that the parents and the znodes of each `SET` exist. It reads all
/// znodes only if some are missing, or the reply is lost. See {@link #look} for the one read that may precede the txn.
public final class ZnodeTransaction extends Recipe<Outcome> {
    enum Mode {
        /// Creates no znode that a `CREATE` does not name.
        PLAIN,
        /// Creates missing parents, and the missing znode of a `SET`.
        WITH_PARENTS,
        /// One `CREATE` with its parents, which ends with `CONFLICT` if the znode exists.
        CREATE_IF_ABSENT
    }

    /// What an operation takes in a request besides its path and data, with a short ACL.
    private static final int OPERATION_BYTES = 50;

    private final List<TransactionStep> changes;
    private final Mode mode;
    private final boolean createsMissing;

    /// The first step that changes a znode. One untouched znode is proof enough, so only this step is prepared for it.
    private final TransactionStep witness;

    /// The parent of the witness if that is a `CREATE`: only the parent shows that a missing znode has never existed.
    private final @Nullable String witnessParent;

    /// The znodes that the last survey has not found. All others are assumed to exist.
    private final Set<String> missing = new HashSet<>();

    private final List<Request> operations = new ArrayList<>();

    /// The indexes of the operations that were chosen by `missing`.
    private final BitSet guessed = new BitSet();

    /// Whether the operations create a znode that no `CREATE` names.
    private boolean addsMissing;

    /// Replies to reads that precede the next or the last attempt.
    private Map<String, Reply> readBefore = Map.of();

    private boolean needsLook;
    private boolean needsSurvey;
    private boolean isInDoubt;

    // When the last attempt was sent.
    private long zxidBefore;
    private long sessionsGivenUp;

    ZnodeTransaction(RecipeContext link, List<TransactionStep> changes, Mode mode) {
        super(link, changes.get(0).path());
        this.changes = List.copyOf(changes);
        this.mode = mode;
        createsMissing = mode != Mode.PLAIN;
        int first = 0;
        while (first < changes.size() - 1 && changes.get(first).kind() == TransactionStep.Kind.CHECK) {
            first++;
        }
        witness = changes.get(first);
        witnessParent = witness.kind() == TransactionStep.Kind.CREATE ? ZnodePath.parent(witness.path()) : null;
        if (createsMissing) {
            long now = link.now();
            needsSurvey = link.recent.expectsMissing() && changes.stream().anyMatch(TransactionStep::mayCreate);
            needsLook = link.recent.isIdle(now) || (witnessParent != null && link.recent.isDue(witnessParent, now));
        }
    }

    @Override
    void advance() {
        if (isInDoubt) {
            send(Requests.emptyWrite(path), barrier -> {
                if (!barrier.isTemporary()) {
                    survey();
                }
            });
        } else if (needsSurvey) {
            survey();
        } else if (needsLook) {
            look();
        } else {
            write();
        }
    }

    /// After a pause, one read finds a dead connection before the txn is in doubt. Its zxid also tells the earlier
    /// writes of other clients from this txn.
    private void look() {
        send(Requests.exists(witnessParent == null ? witness.path() : witnessParent), reply -> {
            link.recent.onReply(reply, link.now());
            if (!reply.isTemporary()) {
                needsLook = false;
                needsSurvey = reply.is(ErrorCode.NO_NODE) && witness.mayCreate();
                if (witnessParent != null) {
                    link.recent.onParent(witnessParent, reply, link.now());
                }
            }
        });
    }

    private void write() {
        plan();
        if (witnessParent != null && readBefore.isEmpty()) {
            readBefore = link.recent.parent(witnessParent);
        }
        zxidBefore = link.environment.lastZxid();
        sessionsGivenUp = link.sessionsGivenUp;
        // Servers take a check only in a multi.
        boolean isPlain = operations.size() == 1 && !(operations.get(0) instanceof Request.Check);
        send(isPlain ? operations.get(0) : Requests.multi(operations.toArray(Request[]::new)), this::onWritten);
    }

    private void plan() {
        operations.clear();
        guessed.clear();
        addsMissing = false;
        Set<String> absent = new HashSet<>(missing);
        for (TransactionStep change : changes) {
            String znode = change.path();
            if (change.kind() == TransactionStep.Kind.CREATE || (change.mayCreate() && absent.contains(znode))) {
                createWithParents(znode, change.data(), absent, change.kind() != TransactionStep.Kind.CREATE);
            } else if (change.kind() == TransactionStep.Kind.SET) {
                add(new Request.SetData(znode, change.data(), change.version()), change.mayCreate());
            } else if (change.kind() == TransactionStep.Kind.DELETE) {
                add(new Request.Delete(znode, change.version()), false);
                absent.add(znode);
            } else {
                add(new Request.Check(znode, change.version()), false);
            }
        }
    }

    private void createWithParents(String znode, byte[] data, Set<String> absent, boolean isGuessed) {
        if (!absent.isEmpty() && !znode.equals(ZnodePath.ROOT) && absent.contains(ZnodePath.parent(znode))) {
            createWithParents(ZnodePath.parent(znode), new byte[0], absent, true);
        }
        // The reply to this kind of create has no stat, which no caller needs.
        add(new Request.Create(OpCode.CREATE, znode, data, link.acl, Requests.PERSISTENT, 0), isGuessed);
        addsMissing |= isGuessed;
        absent.remove(znode);
    }

    private void add(Request operation, boolean isGuessed) {
        guessed.set(operations.size(), isGuessed);
        operations.add(operation);
    }

    private void onWritten(Reply reply) {
        int index = Math.max(0, reply.failedOperation());
        Request failed = operations.get(index);
        link.recent.onReply(reply, link.now());
        if (reply.isOk()) {
            link.recent.onWritten(addsMissing);
            finishWith(Outcome.WRITTEN);
        } else if (reply.isTemporary()) {
            isInDoubt = true;
        } else if (createsMissing
                && ((reply.is(ErrorCode.NO_NODE) && (guessed.get(index) || failed instanceof Request.Create))
                        || (reply.is(ErrorCode.NODE_EXISTS) && guessed.get(index)))) {
            needsSurvey = true;
        } else if (mode != Mode.CREATE_IF_ABSENT) {
            failUnlessTemporary(reply, String.valueOf(failed.path()));
        } else if (reply.is(ErrorCode.NODE_EXISTS)) {
            link.recent.onWritten(false);
            finishWith(Outcome.CONFLICT);
        } else {
            // Servers check the parent's ACL before they look for the znode.
            readCurrent(Requests.exists(path), found -> {
                if (found.isOk()) {
                    finishWith(Outcome.CONFLICT);
                } else if (!found.isTemporary()) {
                    failUnlessTemporary(reply, String.valueOf(failed.path()));
                }
            });
        }
    }

    /// Looks at the znodes of the changes, and at their ancestors. Other clients write between these reads, so each
    /// znode is read before its ancestors: only then do they show the deletion of a znode that is found missing.
    private void survey() {
        Set<String> znodes = new TreeSet<>(Comparator.reverseOrder());
        Set<String> written = new HashSet<>();
        for (TransactionStep change : changes) {
            written.add(change.path());
            for (String znode = change.path(); znodes.add(znode) && !znode.equals(ZnodePath.ROOT); ) {
                znode = ZnodePath.parent(znode);
            }
        }
        Map<String, Reply> found = new HashMap<>();
        for (String znode : znodes) {
            boolean needsData = isInDoubt && written.contains(znode);
            send(needsData ? Requests.getData(znode) : Requests.exists(znode), reply -> {
                if (!reply.isTemporary()) {
                    found.put(znode, reply);
                }
                if (found.size() == znodes.size()) {
                    onSurvey(found);
                }
            });
        }
    }

    private void onSurvey(Map<String, Reply> found) {
        if (isInDoubt) {
            LostWrite lost = new LostWrite(operations, zxidBefore, readBefore, found);
            long bytes = changes.stream()
                    .mapToLong(change -> change.data().length + change.path().length() + OPERATION_BYTES)
                    .sum();
            if (!lost.wasNotApplied()) {
                finishWith(lost.matches() ? Outcome.SAME_DATA : Outcome.UNKNOWN);
            } else if (bytes > Requests.MAX_REPEATED_BYTES) {
                finishWithFailure(new RecipeFailure(Reply.CONNECTION_LOSS, path, Requests.mayBeTooLarge(bytes)));
            } else if (sessionsGivenUp != link.sessionsGivenUp) {
                // The servers may still have that session, and its write may still arrive.
                finishWith(Outcome.UNKNOWN);
            }
        }
        isInDoubt = false;
        needsSurvey = false;
        needsLook = false;
        readBefore = found;
        if (witnessParent != null) {
            link.recent.onParent(witnessParent, Objects.requireNonNull(found.get(witnessParent)), link.now());
        }
        missing.clear();
        found.forEach((znode, reply) -> {
            if (createsMissing && reply.is(ErrorCode.NO_NODE)) {
                missing.add(znode);
            }
        });
    }
}

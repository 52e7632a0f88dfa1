/*
 * Forks: directories that have begun an epoch without a quorum. An operator runs any of three voters alone, or
 * restores, recovers or empties it, ACTIONS times in all. An election and its discovery are one step.
 * A learner replaces its history in up to seven steps, and may crash after each.
 */
#include "common.pml"

#ifndef ELECTIONS
#define ELECTIONS (ACTIONS == 1 -> 3 : 2)
#endif
#define WRITES    2

hidden byte notOverruled = true;  /* a leader has each write of a quorum that the operator has not given up */
hidden byte notStopped = true;    /* only a recovered voter that has served or was elected stops an intact voter */
hidden byte notErased = true;     /* a learner keeps its files if they have a write that its leader lacks */
hidden byte notSetAside = true;   /* after one action, only a recovery replaces a write that a server made alone */
hidden byte notMixed = true;      /* no DIFF joins two histories that have different writes under one zxid */
hidden byte resumable = true;     /* after a crash during synchronization, the same two voters can elect a leader */

mtype = {
  /* search ACTIONS=1 */
  VOTES_WITH_EPOCH, /* notOverruled: a fork votes with its epoch, like any other server */
  NO_SECOND_CHECK,  /* notOverruled: a fork trusts an elector's notification, and does not check its learners */
  SUPPORT_ANY,      /* notOverruled: a fork without writes votes for a history before its base */
  EARLY_RECOVERY,   /* notStopped: a recovered voter reports the recovery as soon as it sees an elector */
  NAME_FIRST,       /* notErased: a learner saves its leader's name before the data */
  EQUAL_ZXIDS,      /* notMixed: a fork with writes joins a leader, and takes a DIFF */
  PLAIN_MARKER,     /* resumable: an intact elector saves a marker, and abstains after a crash */
  GROWN,            /* goal: a quorum continues a history with a write that one server made alone */
  DISCARDED,        /* goal: a restored server joins a quorum that serves */
  STAYS_ENDED,      /* notSetAside: a fork that has ended before its elector had its write joins any leader */
  BASE_STAYS,       /* notOverruled: a fork keeps its base while it waits, and wins the next election */
  SURVIVED,         /* goal: a server keeps its files with a write that the recovered voter lacks */

  /* search ACTIONS=2 */
  NAME_STAYS,       /* notOverruled: a discarded fork keeps its name if the leader has none */
  LONE_BASE,        /* notOverruled: a fork of a fork takes the lone epoch as its base */
  RECORD_FIRST,     /* notOverruled: a fork deletes its record before it lowers its epoch */
  UNSAVED_CALL,     /* resumable: an elector forgets the result of a roll call in a crash */
  RESTORED,         /* goal: a forgotten server with a later write joins two restored ones */
  SEEDED            /* goal: a fork wins a roll call, and leads an emptied server */
}

/* The kind of an open fork. SURVIVOR is a recovered voter that is a quorum alone; RECOVERY has kept its members. */
#define ALONE    1
#define RESTORE  2
#define RECOVERY 3
#define SURVIVOR 4

/* A position is an epoch, and below it the number of writes in that epoch. */
#define EPOCH          4
#define epochOf(x)     (position[x] / EPOCH)
#define RESTORE_EPOCH  16
#define RECOVERY_EPOCH 32
#define RESTORE_NAME   9   /* all restores are of one backup, which has no write */
#define NEVER          255
#define max(a, b)      ((a) > (b) -> (a) : (b))

/* On disk. */
byte tree[3];          /* a bit for each write */
byte position[3] = EPOCH;
byte accepted[3] = 1;
byte name[3];
byte lastEpoch[3];     /* the last epoch that was begun alone under that name */
byte fork[3];          /* 0 if there is none, or it has ended */
byte base[3];
bool written[3];
bool hasJustEnded[3];  /* its fork had writes, and no later epoch is established */
byte marker[3];        /* the lowest rank for which a rejoining server votes; 0 without a marker */

/* In memory. */
#define SYNCHRONIZED 0
#define ADMITTED     1
#define DISCARDING   2
#define RENAMED      3
#define EMPTIED      4
#define RECEIVING    5
#define INSTALLED    6
#define NAMED        7
byte leader[3] = NONE;
byte step[3];
bool isElector[3];     /* its leader's epoch rests on its promise */
byte called[3];        /* 1 + the best rank in a roll call, which may be outdated */
bool sawElector[3];    /* for planted faults only: otherwise a fork may stand at any time */

byte actions, elections, writes;
byte zxid[WRITES];
byte recovery;         /* the name of the only recovery */
byte committed;        /* the writes of quorums that must stay */
byte passedOver;       /* a bit for each fork with writes that has seen a quorum serve without them */
byte loneWrites;       /* for GROWN only */
bool isIntended;       /* the operator has restored a majority, or a recovery has taken effect */
byte restored;         /* a bit for each restored server that has not yet joined a leader */
hidden byte peer, best, mayResume, isRepeated;

#define third(x)     (3 - me - (x))
#define isLooking(x) (leader[x] == NONE)
#define follows(x, y) (leader[x] == (y) && step[x] == SYNCHRONIZED)
#define isFork(x)    (fork[x] && !planted(VOTES_WITH_EPOCH))
#define rank(x)      (isFork(x) -> base[x] : position[x])
#define shares(x, y) (fork[x] && name[x] == name[y] && (fork[y] || lastEpoch[y] >= lastEpoch[x]))
#define wholeTree(x) (marker[x] -> 0 : tree[x])

/* Every voter is in the rosters, so an empty base fails their check. */
#define votesByBase(x) (!marker[x] && (!isFork(x) || fork[x] == ALONE && !written[x] && base[x] > 0))

/* Whether x votes for y, and y accepts x as a learner during discovery. */
#define elects(x, y) (!marker[y] && !written[x] && ( \
    votesByBase(x) && (rank(y) >= rank(x) || planted(SUPPORT_ANY) && fork[x] || \
                       planted(NO_SECOND_CHECK) && sawElector[y]) || \
    !marker[x] && (shares(x, y) || shares(y, x)) && position[y] >= position[x] || \
    marker[x] && (rank(y) >= marker[x] || fork[y] >= RECOVERY && rank(y) >= rank(x)) || \
    called[x] && rank(y) + 1 >= called[x] && rank(y) >= rank(x) && (rank(y) > 0 || called[y])))

inline closeFork(x) {
  fork[x] = 0;
  base[x] = 0;
  written[x] = false;
  sawElector[x] = false
}

/* A crash, or the end of a role. */
inline stop() {
  eachVoter {
    if
    :: v == me || leader[v] == me -> leader[v] = NONE; step[v] = SYNCHRONIZED; isElector[v] = false
    :: else
    fi
  }
  called[me] = 0;
  sawElector[me] = false
}

/* ---- the operator */

inline beginEpochAlone(kind, forkName, epoch) {
  actions++;
  hasJustEnded[me] = false;
  name[me] = forkName;
  fork[me] = kind;
  accepted[me] = epoch;
  lastEpoch[me] = accepted[me];
  position[me] = accepted[me] * EPOCH;
  marker[me] = 0;
  called[me] = 0
}

inline erase() {
  closeFork(me);
  tree[me] = 0;
  hasJustEnded[me] = false;
  passedOver = passedOver & ~(1 << me);
  restored = restored & ~(1 << me);
  committed = committed & (wholeTree(next) | wholeTree(previous))
}

inline emptyDisk() {
  erase();
  actions++;
  name[me] = 0;
  lastEpoch[me] = 0;
  accepted[me] = 0;
  position[me] = 0;
  marker[me] = NEVER;
  called[me] = 0
}

/* If the server has already served this restore, the marks of the others show that it has gone back in time. */
inline restore() {
  isRepeated = name[me] == RESTORE_NAME && !fork[me];
  erase();
  isIntended = isIntended || restored;
  restored = restored | 1 << me;
  beginEpochAlone(RESTORE, RESTORE_NAME, RESTORE_EPOCH);
  marker[me] = (isRepeated -> NEVER : 0)
}

/* An open fork keeps its kind, its name and its base. */
inline runAlone() {
  base[me] = (planted(LONE_BASE) -> position[me] : rank(me));
  if
  :: fork[me] -> beginEpochAlone(fork[me], name[me], accepted[me] + 1)
  :: else -> beginEpochAlone(ALONE, actions, accepted[me] + 1)
  fi
}

/* The base covers the whole of the server's last shared epoch. That of a survivor covers all. */
inline recover(kind) {
  base[me] = (kind == SURVIVOR -> RECOVERY_EPOCH * EPOCH : rank(me) | (EPOCH - 1));
  isIntended = isIntended || kind == SURVIVOR;
  beginEpochAlone(kind, actions, RECOVERY_EPOCH);
  recovery = name[me]
}

/* ---- clients */

inline write() {
  position[me]++;
  zxid[writes] = position[me];
  tree[me] = tree[me] | 1 << writes;
  writes++
}

inline writeAlone() {
  loneWrites = planted(GROWN) << writes;
  written[me] = !planted(VOTES_WITH_EPOCH) && !planted(EQUAL_ZXIDS);
  write()
}

inline commit(voter) {
  reach(GROWN, tree[me] & loneWrites && !recovery);
  committed = committed | 1 << writes;
  write();
  tree[voter] = tree[me];
  position[voter] = position[me]
}

/* ---- elections */

#define losesOwnWrites(x) (written[x] && rank(x) < best)

inline rollCall() {
  best = max(rank(0), rank(1));
  best = max(best, rank(2));
  if
  :: losesOwnWrites(0) || losesOwnWrites(1) || losesOwnWrites(2)
  :: else ->
     called[me] = best + 1;
     marker[me] = (rank(me) == best -> 0 : marker[me])
  fi
}

/* The fork ends when its leader saves an epoch that a quorum has promised. */
inline lead(voter) {
  if
  :: fork[me] == RECOVERY ->  /* the operator has given up the rest of that epoch */
     for (v : 0 .. WRITES - 1) {
       committed = (zxid[v] <= base[me] || marker[voter] -> committed & (tree[me] | ~(1 << v)) : committed)
     }
  :: else
  fi;
  require(notOverruled, isIntended || (committed & ~tree[me]) == 0);
  require(notOverruled, !(passedOver & 1 << me) || isIntended || recovery || !votesByBase(voter) || called[voter]);
  reach(SEEDED, fork[me] && called[me] && position[voter] == 0 && !recovery);
  elections++;
  accepted[me] = max(accepted[me], accepted[voter]) + 1;
  accepted[voter] = accepted[me];
  position[me] = accepted[me] * EPOCH;
  hasJustEnded[me] = hasJustEnded[me] || written[me];
  passedOver = passedOver & ~(1 << me);
  closeFork(me);
  called[me] = 0;
  leader[me] = me;
  leader[voter] = me;
  step[voter] = ADMITTED;
  isElector[voter] = true
}

/* An idle quorum stays at the fork's base. */
inline giveUpBase() {
  passedOver = passedOver | 1 << me;
  base[me] = (planted(BASE_STAYS) -> base[me] : 0)
}

#define reportsRecovery(x) (recovery && name[x] == recovery && !marker[x] && \
    (fork[x] != RECOVERY || planted(EARLY_RECOVERY) && sawElector[x]))

/* A server that has lost its data may be in the roster of the recovered history, and then does not vote. */
inline obey(voter) {
  require(notStopped, fork[voter] != RECOVERY || position[me] <= base[voter]);
  isIntended = true;
  stop();
  marker[me] = (rank(me) > 0 -> RECOVERY_EPOCH * EPOCH : NEVER)
}

/* ---- synchronization */

#define lostWrites (tree[me] & ~tree[peer])
#define leavesFork (fork[me] && !shares(me, peer))

/* After a crash, the files may be neither the fork's nor the leader's. */
inline renameFork() {
  name[me] = (planted(NAME_STAYS) -> name[me] : RESTORE_NAME + 1 + me);
  base[me] = (fork[me] == ALONE && !marker[me] -> base[me] : 0);
  fork[me] = ALONE
}

/* The old files are kept. Storage adopts the epoch of the snapshot, which may end a fork. */
inline install() {
  tree[me] = tree[peer];
  best = (name[peer] == RESTORE_NAME -> RESTORE_EPOCH : (recovery && name[peer] == recovery -> RECOVERY_EPOCH : 0));
  best = best * EPOCH;
  for (v : 0 .. WRITES - 1) {
    best = (tree[me] & 1 << v -> max(best, zxid[v]) : best)
  }
  position[me] = max(epochOf(me) * EPOCH, best);
  if
  :: epochOf(me) > lastEpoch[me] -> closeFork(me)
  :: else
  fi
}

#define mustReopen (hasJustEnded[me] && lostWrites && !marker[me] && !planted(STAYS_ENDED) && \
    name[peer] != RESTORE_NAME && !(recovery && name[peer] == recovery))

inline reopen() {
  hasJustEnded[me] = false;
  fork[me] = ALONE;
  written[me] = true;
  lastEpoch[me] = epochOf(me);
  stop()
}

inline finish() {
  closeFork(me);
  hasJustEnded[me] = false;
  hasJustEnded[peer] = false;
  tree[me] = tree[peer];
  lastEpoch[me] = (name[me] == name[peer] -> lastEpoch[peer] : lastEpoch[me]);
  position[me] = position[peer];
  accepted[me] = accepted[peer];
  marker[me] = 0;
  called[me] = 0;
  restored = restored & ~(1 << me);
  isElector[me] = false;
  step[me] = SYNCHRONIZED
}

/* An intact learner saves no marker, unless it has missed a recovery. */
inline acceptEpoch() {
  accepted[me] = accepted[peer];
  if
  :: (marker[me] || called[me]) && !planted(UNSAVED_CALL) || planted(PLAIN_MARKER) ||
     recovery && name[peer] == recovery ->
     marker[me] = (isElector[me] && !planted(PLAIN_MARKER) -> epochOf(peer) * EPOCH : NEVER)
  :: else
  fi;
  if
  :: leavesFork -> renameFork()
  :: else
  fi
}

inline synchronize() {
  peer = leader[me];
  if
  :: step[me] == ADMITTED && mustReopen -> reopen()
  :: step[me] == ADMITTED && !marker[me] && (name[me] == name[peer] && !leavesFork || planted(EQUAL_ZXIDS)) ->
     require(notMixed, !(zxid[0] == zxid[1] && lostWrites && tree[peer] & ~tree[me]));
     require(notErased, !lostWrites);
     finish()
  :: step[me] == ADMITTED && planted(NAME_FIRST) && name[me] != name[peer] ->
     name[me] = name[peer];
     stop()
  :: step[me] == DISCARDING ->
     reach(DISCARDED, fork[me] == RESTORE && committed);
     renameFork();
     step[me] = RENAMED
  :: step[me] == RENAMED ->  /* the old files are kept */
     tree[me] = 0;
     fork[me] = (planted(RECORD_FIRST) -> 0 : fork[me]);
     step[me] = EMPTIED
  :: step[me] == EMPTIED ->  /* the lower epoch makes the record void */
     position[me] = 0;
     accepted[me] = accepted[peer];
     name[me] = (planted(NAME_STAYS) -> name[me] : 0);
     lastEpoch[me] = (planted(NAME_STAYS) -> lastEpoch[me] : 0);
     closeFork(me);
     step[me] = RECEIVING
  :: step[me] == RECEIVING ->
     require(notSetAside, ACTIONS > 1 || recovery || !lostWrites);
     reach(SURVIVED, recovery && name[peer] == recovery && lostWrites);
     reach(RESTORED, name[peer] == RESTORE_NAME && !isElector[me] && lostWrites);
     install();
     step[me] = INSTALLED
  :: step[me] == INSTALLED ->
     name[me] = (planted(NAME_STAYS) && !name[peer] -> name[me] : name[peer]);
     lastEpoch[me] = (name[me] == name[peer] -> lastEpoch[peer] : lastEpoch[me]);
     closeFork(me);
     step[me] = NAMED
  :: step[me] == NAMED -> finish()
  :: else ->
     if
     :: leavesFork && !isElector[me] -> marker[me] = NEVER; step[me] = DISCARDING
     :: else -> acceptEpoch(); step[me] = RECEIVING
     fi
  fi
}

/* An elector that has voted by a roll call or with an older marker is covered only once it has saved the new marker. */
inline crash() {
  peer = (isElector[me] && (step[me] > ADMITTED || !called[me] && !marker[me]) -> leader[me] : NONE);
  stop();
  mayResume = peer == NONE || elects(me, peer);
  require(resumable, mayResume)
}

/* The voters are alike, so the first action is on voter 0, and the second on 0 or 1. */
#define mayAct      (actions < ACTIONS && me <= actions && isLooking(me))
#define isWhole     (!marker[me] || position[me] == 0 && tree[me] == 0)
#define mayLead(x)  (elections < ELECTIONS && isLooking(me) && isLooking(x) && elects(x, me))
#define mayCommit(x) (writes < WRITES && follows(x, me))
#define mayObey(x)  (reportsRecovery(x) && !marker[me] && !written[me] && epochOf(me) < RECOVERY_EPOCH)
#define seesElector ((planted(NO_SECOND_CHECK) || planted(EARLY_RECOVERY)) && fork[me] && isLooking(next) && \
    elects(next, me))
#define seesRival(x) (fork[me] == ALONE && written[me] && isLooking(me) && follows(third(x), x) && tree[me] & ~tree[x])
#define needsRollCall (isLooking(0) && isLooking(1) && isLooking(2) && !called[me] && (marker[me] || fork[me]) && \
    votesByBase(0) + votesByBase(1) + votesByBase(2) < 2)

/* A fork without writes hides its accepted epoch. With writes it waits. */
#define mayJoin(x) (isLooking(me) && follows(third(x), x) && !written[me] && fork[me] != SURVIVOR && \
    (isFork(me) || accepted[me] <= accepted[x]))

active [3] proctype server() provided (step[0] + step[1] + step[2] == SYNCHRONIZED) {
  do
  :: d_step { mayAct -> emptyDisk() }
  :: d_step { mayAct -> restore() }
  :: d_step { mayAct && isWhole -> runAlone() }
  :: d_step { mayAct && !marker[me] && !recovery -> recover(RECOVERY) }
  :: d_step { mayAct && !marker[me] && !recovery -> recover(SURVIVOR) }
  :: d_step {
       writes < WRITES && isLooking(me) && !marker[me] && !called[me] && accepted[me] == epochOf(me) &&
       (fork[me] == ALONE || fork[me] == SURVIVOR || fork[me] == RESTORE && lastEpoch[me] > RESTORE_EPOCH) ->
       writeAlone()
     }
  :: d_step { mayCommit(next) -> commit(next) }
  :: d_step { mayCommit(previous) -> commit(previous) }
  :: d_step { seesRival(next) || seesRival(previous) -> giveUpBase() }
  :: d_step { seesElector -> sawElector[me] = true }
  :: d_step { needsRollCall -> rollCall(); skip }
  :: d_step { mayLead(next) -> lead(next) }
  :: d_step { mayLead(previous) -> lead(previous) }
  :: d_step { mayObey(next) || mayObey(previous) -> peer = (mayObey(next) -> next : previous); obey(peer) }
  :: d_step { mayJoin(next) || mayJoin(previous) -> leader[me] = leader[next]; step[me] = ADMITTED }
  :: d_step { stop() }
  od
}

/* Nothing else happens while a learner synchronizes. It may crash, and go on later. */
active [3] proctype learner() provided (step[me] != SYNCHRONIZED) {
  do
  :: d_step { synchronize(); skip }
  :: d_step { crash() }
  od
}

/*
 * Histories with different ids, for three voters and the rules of docs/decisions/histories.md.
 * An operator acts ACTIONS times, and any server may be absent or crash. From any such state, a calm may begin:
 * all voters run and reach each other, and the operator runs only the command that a waiting server names.
 */
#include "common.pml"

#ifdef ALL_FIRST  /* firstElection=all */
#define ACTIONS   2
#else
#define ALL_FIRST 0
#endif
#define ELECTIONS (4 - ACTIONS - ALL_FIRST)
#define CRASHES   (!VARIANT || planted(NO_RESUMING) || planted(RESUMED) -> 3 - ACTIONS : 0)  /* saves time */
#define WRITES    2

hidden byte notErased = true;     /* a server keeps its files if they have a write that its leader lacks */
hidden byte notMixed = true;      /* no DIFF joins two trees that have different writes under one zxid */
hidden byte notStopped = true;    /* only a recovery stops or overrules an intact majority with writes */
hidden byte notDisplaced = true;  /* an empty voter elects no leader that lacks the third voter's writes */
hidden byte resumable = true;     /* after a crash, a recovered server and its elector need no third voter */
hidden byte waitEnds = true;      /* in the calm, all voters get one leader, after at most one command */

mtype = {
  /* search ACTIONS=1 */
  ALONE_KEEPS_ID,   /* notErased: a server keeps its id when it runs alone */
  CLONE_KEEPS_ID,   /* notErased: a clone with a higher epoch keeps its id when it meets a leader */
  ANY_ID,           /* notStopped: a server votes for a higher epoch of another id */
  NO_SECOND_CHECK,  /* notStopped: leader and learner trust an outdated vote, and do not compare their ids */
  EMPTY_VOTES,      /* notErased: an empty server votes for any history */
  QUORUM_ELECTS,    /* notStopped: a server elects a recovery although its own id has a quorum present */
  NO_RESUMING,      /* resumable: not even the interrupted elector elects such a history */
  WRITTEN_YIELDS,   /* notStopped: an ensemble with writes stops for a foreign voter */
  NEVER_YIELDS,     /* waitEnds: an ensemble without writes does not stop for a voter with writes */
  RIGHT_STAYS,      /* notStopped: a recovery that has met a serving quorum can still replace it */
  EARLY_RECOVERY,   /* notStopped: a server gives up for a recovery that does not serve */
  RECOVERY_YIELDS,  /* notStopped: a recovered history without a client's write yields to the id that it replaces */
  NO_OVERRULING,    /* waitEnds: a server ignores a serving recovery that replaces its id */
  ID_FIRST,         /* notErased: a learner saves its leader's id before it gives up its history */
  EPOCH_STAYS,      /* waitEnds: a server that has given up reports its accepted epoch */
  FOREIGN_LIST,     /* notStopped: a server adopts the member list of an only voter with another id */
  YIELDED,          /* goal: a majority without writes joins a foreign directory */
  CHOSEN,           /* goal: all voters wait until the command chooses between two histories */
  OVERRULED,        /* goal: a serving leader stops for a recovery that lacks one of its writes */
  RESUMED,          /* goal: an interrupted elector elects a recovery again */
  TWO_SERVE,        /* goal: a write is committed while an only voter serves with a write of its own */

  /* search ACTIONS=2 */
  NO_FIRST_ID,      /* notMixed: the first leader of empty servers draws no id */
  BEGUN_KEEPS_ID,   /* notErased: an only voter keeps its id after it has begun an epoch with an elector */
  BEGUN_IS_NEW,     /* notErased: any empty server elects a new history that has begun an epoch with an elector */
  BEST_ID_WINS,     /* notDisplaced: a roll call chooses between two ids with writes */
  IDLE_SURVIVOR,    /* notErased: a server of an earlier restore counts as equal while it has no txn */
  RESTORED,         /* goal: a forgotten server with writes waits for two restored ones, and joins after the command */

  /* search ACTIONS=3 */
  RESTORE_KEEPS_ID, /* notErased: the first leader of a restore keeps the backup's id */
  RESTORED_TWICE,   /* goal: a server with a write of the first restore waits for two servers of the second */

  /* search ALL_FIRST=1 */
  MAJORITY_FIRST,   /* notDisplaced: empty servers elect without a roll call */
  SEEDED            /* goal: a standalone server wins a roll call, and leads an empty server */
}

/* All origins but SHARED are new. SEED is also the origin of an only voter. */
mtype:Origin = { SHARED, SEED, RESTORE, RECOVERY, APART }

/* The ids that exist from the start. The last two are also the numbers of the writes in those directories. */
#define ENSEMBLE 1
#define FOREIGN  2
#define BACKUP   3

#define RESTORE_EPOCH 16

/* A position is an epoch, and below it the number of writes in that epoch. */
#define EPOCH      4
#define epochOf(x) (position[x] / EPOCH)
#define bit(x)     (1 << (x))
#define max(a, b)  ((a) > (b) -> (a) : (b))

/* On disk. */
byte tree[3];              /* a bit for each write */
byte position[3] = EPOCH;
byte accepted[3] = 1;
byte id[3] = ENSEMBLE;
mtype:Origin origin[3] = SHARED;
bool hasBegun[3];          /* it is new, but its current epoch is above the last one that it began alone */
short former[3];           /* a bit for each former id */
bool replaces[3];          /* it began by a recovery, and replaces its former ids */
bool ofRestore[3];         /* it began with the restored state of the backup */
bool marker[3];            /* it has given up its history, or has begun to join */
bool isAlone[3];           /* it serves as the only voter */
bool isUnlisted[3];        /* it has adopted the member list of an only voter */

/* In memory. Server 1 leads at first. */
byte leader[3] = 1;
byte learner = NONE;       /* the server that synchronizes */
short called[3];           /* 1 + the best rank in a roll call, which may be outdated */
byte oldVote[3] = NONE;    /* the candidate has got another directory since this vote */
short reported;            /* the ids that a serving recovery has replaced; the report may arrive at any later time */

byte actions, crashes, elections, writes, ids = BACKUP;
byte firstZxid, twins;     /* a bit for each write that has the zxid of another write */
short hashed, hashedId;    /* the last input of the hash, and its result */
short hadIds[3];           /* a bit for each id of a restore that the server has had, also on an earlier disk */
short recoveries;          /* a bit for the id of each recovery */
bool isCalm, isCommanded, hasForeign, hasMetQuorum;  /* the last one for RIGHT_STAYS only */
hidden byte peer, w, isElector;
hidden short key;

#define third(x, y)   (3 - (x) - (y))
#define isLooking(x)  (leader[x] == NONE && !isAlone[x])
#define allAreLooking (isLooking(0) && isLooking(1) && isLooking(2))
#define hasQuorum(x)  (leader[x] == (x) && (leader[((x) + 1) % 3] == (x) || leader[((x) + 2) % 3] == (x)))
#define serves(x)     (hasQuorum(x) && origin[x] == SHARED)
#define isEmpty(x)    (position[x] == 0)
#define isWritten(x)  (tree[x] || position[x] && replaces[x] && !planted(RECOVERY_YIELDS))
#define idsOf(x)      (bit(id[x]) | ofRestore[x] * bit(BACKUP))
#define allIds        ((former[me] | idsOf(me)) & ~1)
#define hasVote(x)    (position[x] && !marker[x])
#define isAtStart(x)  (ofRestore[x] && tree[x] == bit(BACKUP))
#define awaitsLeader(x) (isAtStart(x) && origin[x] == RESTORE && !hasBegun[x] || isAtStart(x) && planted(IDLE_SURVIVOR))
#define areEqual(x, y) (id[x] == id[y] || awaitsLeader(x) && awaitsLeader(y))
#define takesId(x, y) (isAtStart(x) && ofRestore[y] && id[x] != id[y] && epochOf(x) <= epochOf(y))
#define mayShare(x, y) (isEmpty(x) || id[x] == id[y] || takesId(x, y))  /* checked again when they connect */
#define isReplaced(x, y) (replaces[y] && former[y] & idsOf(x))
#define isRival(x, y) (isWritten(x) && !areEqual(x, y))
#define arePeers(x, y) (hasVote(x) && hasVote(y) && areEqual(x, y))
#define hasPeer       (arePeers(me, next) || arePeers(me, previous))
#define inMajority    ((tree[me] || replaces[me]) && origin[me] == SHARED && hasPeer)

/* ---- who elects whom. Outside the calm, the third voter may be absent. */

#define rank(x)     (isEmpty(x) -> 0 : isWritten(x) * 4096 + position[x] * 16 + id[x])
#define bestRank    max(rank(0), max(rank(1), rank(2)))
#define meetsRival(x, y) (isCalm && isRival(third(x, y), y))
#define mustYield(x, y)  (meetsRival(x, y) && (!isWritten(y) && !planted(NEVER_YIELDS) || planted(WRITTEN_YIELDS)))
#define mayStartEmpty    (!ALL_FIRST || planted(MAJORITY_FIRST))
#define isUntried(y)     (!hasBegun[y] || planted(BEGUN_IS_NEW))

#define asPeer(x, y) (hasVote(x) && (areEqual(x, y) || planted(ANY_ID)) && position[y] >= position[x] && \
    !mustYield(x, y))
#define asFounder(x, y) (!position[x] && !marker[x] && (planted(EMPTY_VOTES) || \
    !position[y] && mayStartEmpty && !(isCalm && !isEmpty(third(x, y)))))
#define forRecovery(x, y) (origin[y] == RECOVERY && isUntried(y) && (!hasVote(x) || \
    isReplaced(x, y) && (!(isCalm && arePeers(x, third(x, y))) || planted(QUORUM_ELECTS))))
#define resumes(x, y) (origin[y] == RECOVERY && marker[x] && id[x] == id[y] && !planted(NO_RESUMING) && \
    epochOf(y) <= accepted[x] && accepted[x] <= accepted[y] && position[y] >= position[x])
#define byRollCall(x, y) (called[x] && rank(y) % 16 == (called[x] - 1) % 16 && rank(y) >= called[x] - 1 && \
    (position[y] || called[y]))
#define elects(x, y) (isLooking(x) && !marker[y] && !isUnlisted[x] && !isUnlisted[y] && (asPeer(x, y) || \
    asFounder(x, y) || forRecovery(x, y) || resumes(x, y) || byRollCall(x, y)))

#define forgetVote()          called[me] = 0; oldVote[me] = NONE
#define rememberId()          hadIds[me] = hadIds[me] | ofRestore[me] * bit(id[me])
#define setData(bits, latest) tree[me] = bits; position[me] = latest; accepted[me] = epochOf(me)

/* A crash, or the end of a role. A leader without followers steps down. */
inline stop() {
  eachVoter { leader[v] = (v == me || leader[v] == me -> NONE : leader[v]) }
  eachVoter { leader[v] = (leader[v] == v && !hasQuorum(v) -> NONE : leader[v]) }
  forgetVote()
}

inline setLineage(newId, newOrigin, formerIds, isReplacing) {
  former[me] = formerIds; id[me] = newId; origin[me] = newOrigin; replaces[me] = isReplacing;
  hasBegun[me] = false; ofRestore[me] = newOrigin == RESTORE
}

inline write() {
  position[me]++;
  twins = twins | (position[me] == firstZxid -> 3 : 0) | (position[me] == EPOCH + 1 -> bit(writes) | bit(FOREIGN) : 0);
  firstZxid = (writes + 1 < WRITES -> position[me] : 0);
  tree[me] = tree[me] | bit(writes);
  writes++
}

inline commit(voter) {
  reach(TWO_SERVE, isAlone[third(me, voter)] && tree[third(me, voter)] & ~tree[me]);
  write();
  tree[voter] = tree[me]; position[voter] = position[me]
}

/* ---- the operator */

/* A vote names a position, so it outlasts a change of the candidate's directory that keeps the position. */
inline replaceDisk(itsId, itsOrigin, itsTree, at) {
  actions++;
  stop();
  eachVoter { oldVote[v] = (v != me && isLooking(v) && asPeer(v, me) && position[me] == at -> me : oldVote[v]) }
  setLineage(itsId, itsOrigin, 0, false);
  setData(itsTree, at);
  hasForeign = hasForeign || itsTree == bit(FOREIGN);
  marker[me] = false
}

/* The clone meets the serving quorum at once. */
inline bringClone() {
  ids++;
  key = (planted(CLONE_KEEPS_ID) -> id[next] : ids);
  w = (accepted[next] + 2) * EPOCH;
  replaceDisk(key, APART, bit(FOREIGN), w)
}

#define beginEpochAlone() actions++; stop(); setData(tree[me], (accepted[me] + 1) * EPOCH)

/* With the data of an ensemble, a standalone server continues the last zxid. */
inline startStandalone() {
  if
  :: id[me] == BACKUP || isEmpty(me) -> beginEpochAlone()
  :: else -> actions++; stop()
  fi
}

/* A standalone server reaches no voter, so its run and its return are one step. */
inline returnAsMember() {
  key = position[me] * 16 + tree[me];
  if
  :: planted(ALONE_KEEPS_ID)
  :: !planted(ALONE_KEEPS_ID) && !tree[me] -> setLineage(0, SHARED, 0, false); setData(0, 0)
  :: else ->
     ids = ids + (key != hashed);
     hashedId = (key != hashed -> ids : hashedId);
     hashed = key;
     setLineage(hashedId, SEED, allIds, false)
  fi
}

inline runAsOnlyVoter() {
  isAlone[me] = true;
  if
  :: origin[me] == SEED && id[me] != hashedId && (!hasBegun[me] || planted(BEGUN_KEEPS_ID)) -> hasBegun[me] = false
  :: else -> ids++; setLineage(ids, SEED, allIds, false)
  fi
}

/* A recovery also replaces the earlier recoveries. */
inline recover(keepsMembers) {
  ids++;
  setLineage(ids, RECOVERY, allIds | recoveries, true);
  recoveries = recoveries | bit(ids);
  isAlone[me] = !keepsMembers;
  reported = (keepsMembers -> reported : former[me])
}

/* ---- giving up */

/* The marker hides the files and epochs until a leader replaces them, so the server is empty from now on. */
inline setAside(x) {
  tree[x] = 0; position[x] = 0; id[x] = 0; origin[x] = SHARED; former[x] = 0; replaces[x] = false; hasBegun[x] = false;
  accepted[x] = (planted(EPOCH_STAYS) -> accepted[x] : 0);
  ofRestore[x] = false; isAlone[x] = false; marker[x] = true
}

inline giveUp(isAllowed) {
  require(notStopped, isAllowed || !inMajority);
  stop();
  setAside(me)
}

#define seesLeader(x) (isLooking(me) && id[me] && id[me] != id[x] && \
    (serves(x) && !mustYield(third(me, x), x) || isAlone[x] && tree[x]))
#define meetsQuorum(x)  (isLooking(me) && serves(x) && id[me] != id[x] && origin[me] == RECOVERY && !hasMetQuorum)
#define seesRecovery(x) ((serves(x) || isAlone[x]) && isReplaced(me, x))
#define isOverruled     (seesRecovery(next) || seesRecovery(previous) || !isCalm && reported & idsOf(me))
#define mustObey        (isOverruled && !planted(NO_OVERRULING) || planted(EARLY_RECOVERY) && isReplaced(me, next))

inline obey() {
  reach(OVERRULED, serves(me) && isAlone[previous] && tree[me] & ~tree[previous]);
  giveUp(isOverruled);
  reported = 0
}

inline loseRight() {
  hasMetQuorum = planted(RIGHT_STAYS);
  replaces[me] = hasMetQuorum;
  origin[me] = (hasMetQuorum -> RECOVERY : APART)
}

/* ---- elections */

#define conflict(x, y) (isRival(x, y) && isWritten(y))
#define hasConflict    (conflict(0, 1) || conflict(0, 2) || conflict(1, 2))
#define mayCall (allAreLooking && (!hasConflict || planted(BEST_ID_WINS)) && \
    (!hasVote(me) || id[me] != bestRank % 16 && !isWritten(me)) && called[me] != bestRank + 1 && \
    !(arePeers(next, previous) && tree[next]))

/* The answers are taken at one moment, and the result may be used at any later time. See also rollcall.pml. */
inline rollCall() {
  key = bestRank;
  if
  :: rank(me) == key -> marker[me] = false
  :: !isEmpty(me) && id[me] != key % 16 -> giveUp(false)
  :: else
  fi;
  called[me] = key + 1
}

/* Only a recovery may pass over the third voter, unless that voter is absent and zoo.cfg is hand-written. */
#define displaces(x) (hasVote(x) && id[x] == ENSEMBLE && tree[x] & ~tree[me])
#define mayDisplace  (origin[me] == RECOVERY || !ALL_FIRST && !isCalm && !position[me])
#define mayLead(x)   ((actions && elections < ELECTIONS || isCalm) && isLooking(me) && \
    (elects(x, me) || oldVote[x] == me && isLooking(x) && !marker[me] && (mayShare(x, me) || planted(NO_SECOND_CHECK))))

inline lead(voter) {
  peer = third(me, voter);
  require(notDisplaced, !(isEmpty(voter) && displaces(peer)) || mayDisplace);
  require(waitEnds, elections < ELECTIONS + 3);
  reach(SEEDED, origin[me] == SEED && isEmpty(voter) && id[peer] == ENSEMBLE && tree[me]);
  reach(RESUMED, hasBegun[me] && resumes(voter, me) && !called[voter]);
  elections++;
  w = max(accepted[voter], (called[voter] && id[peer] == id[me] -> accepted[peer] : 0));
  accepted[me] = max(accepted[me], w) + 1;
  accepted[voter] = (arePeers(me, voter) -> accepted[me] : accepted[voter]);  /* zab.pml has these steps */
  if
  :: !position[me] && planted(NO_FIRST_ID) -> id[me] = ENSEMBLE
  :: !position[me] && !planted(NO_FIRST_ID) || origin[me] == RESTORE && !hasBegun[me] && !planted(RESTORE_KEEPS_ID) ->
     ids++; id[me] = ids
  :: else
  fi;
  rememberId();
  forgetVote();
  leader[me] = me; leader[voter] = me; learner = voter
}

#define establish() origin[me] = SHARED; hasBegun[me] = false; reported = (replaces[me] -> former[me] : reported)

/* ---- joining. The leader admits a server without a vote only while it has a quorum without that server. */

#define mayJoin(x)     (isLooking(me) && hasQuorum(x) && mayShare(me, x) && accepted[me] <= accepted[x])
#define lostWrites     (tree[me] & ~tree[peer])

inline adoptLineage() {
  setLineage(id[peer], SHARED, former[peer], replaces[peer]);
  ofRestore[me] = ofRestore[peer];
  rememberId()
}

/* A server that gets a former id back is an older copy. The marks take its vote away: see rollcall.pml. */
inline takeId(x) {
  id[me] = id[x]; origin[me] = origin[x]; hasBegun[me] = false;
  marker[me] = marker[me] || hadIds[me] & bit(id[x]);
  rememberId()
}

/* One durable step. Neither digests nor marks help here: the ids alone must keep the histories apart. */
inline synchronize() {
  peer = leader[me];
  if
  :: takesId(me, peer) -> takeId(peer)
  :: id[me] != id[peer] && hasVote(me) && planted(ID_FIRST) -> id[me] = id[peer]
  :: id[me] != id[peer] && !isEmpty(me) && !takesId(me, peer) ->
     require(notStopped, !inMajority || origin[peer] == RECOVERY && !isCalm && !hasMetQuorum);
     setAside(me)
  :: id[me] != id[peer] && isEmpty(me) -> marker[me] = true; accepted[me] = 0; adoptLineage()
  :: id[me] == id[peer] && accepted[me] != accepted[peer] -> accepted[me] = accepted[peer]
  :: id[me] == id[peer] && accepted[me] == accepted[peer] && epochOf(peer) < accepted[peer] ->
     position[peer] = accepted[peer] * EPOCH;
     hasBegun[peer] = origin[peer] != SHARED
  :: else ->  /* first the data, and then the removal of the marker */
     require(notMixed, !(lostWrites & twins && tree[peer] & ~tree[me] & twins));
     require(notErased, !lostWrites);
     marker[me] = marker[me] && position[me] != position[peer];
     learner = (marker[me] -> me : NONE);
     setData(tree[peer], position[peer]);
     adoptLineage();
     isUnlisted[me] = false
  fi;
  forgetVote()
}

/* A crash of the leader leaves the same files as one of the learner. */
inline crash() {
  peer = leader[me];
  isElector = origin[peer] == RECOVERY && leader[third(me, peer)] != peer &&
      (!hasBegun[peer] || marker[me] && id[me] == id[peer] && accepted[me] >= epochOf(peer));
  learner = NONE;
  stop();
  require(resumable, !isElector || hasVote(me) && id[me] == id[peer] || elects(me, peer))
}

/* The voters are alike, so the first action is on voter 0. */
#define mayAct      (!isCalm && actions < ACTIONS && (actions || me == 0) && !isAlone[me])
#define mayWrite    (!isCalm && writes < WRITES)
#define yields      (serves(me) && (mustYield(next, me) || mustYield(previous, me)))
#define seesStart(x) (isLooking(me) && serves(x) && takesId(me, x))
#define mayAdopt(x) (isAlone[x] && isLooking(me) && hasVote(me) && (id[me] == id[x] || planted(FOREIGN_LIST)))

active [3] proctype server() provided (learner == NONE) {
end:
  do
  :: d_step { mayAct -> replaceDisk(0, SHARED, 0, 0) }
  :: d_step { mayAct -> replaceDisk(BACKUP, RESTORE, bit(BACKUP), RESTORE_EPOCH * EPOCH) }
  :: d_step { mayAct && !hasForeign -> replaceDisk(FOREIGN, SHARED, bit(FOREIGN), EPOCH + 1) }
  :: d_step { mayAct && !hasForeign -> replaceDisk(FOREIGN, SHARED, bit(FOREIGN), 8 * EPOCH) }
  :: d_step { mayAct && !hasForeign && serves(next) && leader[previous] == next -> bringClone() }
  :: d_step { mayAct && !marker[me] -> startStandalone(); returnAsMember() }
  :: d_step { mayAct && !marker[me] && mayWrite -> startStandalone(); write(); returnAsMember() }
  :: d_step { mayAct && !marker[me] -> beginEpochAlone(); runAsOnlyVoter() }
  :: d_step { mayAct && hasVote(me) -> beginEpochAlone(); recover(true) }
  :: d_step { mayAct && hasVote(me) -> beginEpochAlone(); recover(false) }
  :: d_step { mayAct && isLooking(me) && isWritten(me) -> actions++; giveUp(true) }  /* rejoin */
  :: d_step { isAlone[me] -> isAlone[me] = false }  /* its configuration has three voters again */
  :: d_step { !isCalm -> stop() }
  :: d_step { mayWrite && isAlone[me] -> write() }
  :: d_step { mayWrite && serves(me) && leader[next] == me -> commit(next) }
  :: d_step { mayWrite && serves(me) && leader[previous] == me -> commit(previous) }
  :: d_step { mayCall -> rollCall() }
  :: d_step { mayLead(next) -> lead(next) }
  :: d_step { mayLead(previous) -> lead(previous) }
  :: d_step { hasQuorum(me) && origin[me] != SHARED -> establish() }
  :: d_step { (actions || isCalm) && (mayJoin(next) || mayJoin(previous)) -> leader[me] = leader[next]; learner = me }
  :: d_step { !isWritten(me) && (seesLeader(next) || seesLeader(previous)) -> giveUp(false) }
  :: d_step { seesStart(next) || seesStart(previous) -> takeId(next) }
  :: d_step { meetsQuorum(next) || meetsQuorum(previous) -> loseRight() }
  :: d_step { mustObey -> obey() }
  :: d_step { yields -> require(notStopped, !inMajority); stop() }
  :: d_step { mayAdopt(next) || mayAdopt(previous) -> isUnlisted[me] = true }
  od
}

/* Nothing else happens while a learner synchronizes. It may crash after each step. */
active [3] proctype synchronization() {
end:
  atomic {
    learner == me;
    do
    :: d_step { learner == me -> synchronize(); skip }
    :: d_step { learner == me && !isCalm && crashes < CRASHES -> crashes++; crash() }
    :: else -> goto end
    od
  }
}

/* ---- the calm */

/* The counts no longer matter, and outdated notifications have been replaced. */
inline beginCalm() {
  eachVoter { called[v] = 0; oldVote[v] = NONE }
  actions = 0; crashes = 0; elections = ELECTIONS; writes = 0; reported = 0; recoveries = 0; hashed = 0; hashedId = 0;
  firstZxid = 0; twins = 0; hasForeign = false; isCalm = true
}

#define isUnited (leader[0] != NONE && leader[0] == leader[1] && leader[1] == leader[2])

/* A waiting server names `quorate rejoin` in favour of the side that serves, or else of each side. */
#define isNamed(x) (!isCommanded && isWritten(x) && (serves(x) || allAreLooking) && hasConflict)
inline rejoin() {
  isCommanded = true;
  reach(CHOSEN, !serves(me));
  reach(RESTORED_TWICE, serves(me) && ofRestore[me] && ofRestore[next] && isRival(next, me));
  eachVoter {
    require(waitEnds, !(serves(me) && isRival(v, me) && isReplaced(v, me)));
    if
    :: isRival(v, me) -> setAside(v)
    :: else
    fi
  }
}

inline settle() {
  require(notStopped, !inMajority || leader[me] != NONE);
  require(waitEnds, isUnited || isNamed(0) || isNamed(1) || isNamed(2));
  reach(YIELDED, isUnited && id[me] == FOREIGN && !isCommanded);
  reach(RESTORED, isUnited && ofRestore[me] && isCommanded)
}

active [3] proctype calm() {
end:
  do
  :: d_step { me == 0 && !isCalm && learner == NONE && !(isAlone[0] || isAlone[1] || isAlone[2]) -> beginCalm() }
  :: atomic { timeout -> d_step { settle() } }  /* no server can do anything */
  :: atomic { timeout && isNamed(me) -> d_step { rejoin(); skip } }
  od
}

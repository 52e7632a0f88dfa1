/*
 * Election, discovery, synchronization, broadcast, handover, silence and rejoining, for three voters.
 * It begins in epoch 1, which server 0 leads. A quorum is the leader and one learner.
 *
 * With STORM, any server may give up its role at any time. That covers every timeout, cut, pause and restart.
 * Without, there is one incident, and only the rules for silence and handover end a role.
 *
 * A packet from the leader arrives at once, or never because the learner has left; see the README.
 */
#include "common.pml"

/* Faults and goals need fewer epochs, and are found much sooner with them. */
#ifdef ONLY
#define LAST_EPOCH 3
#else
#define LAST_EPOCH 4
#endif

hidden byte oneLeader = true;    /* an epoch has at most one leader */
hidden byte nothingLost = true;  /* a leader begins with all txns that are ever committed in earlier epochs */
hidden byte undisturbed = true;  /* one bad link ends no server's role */
hidden byte replaced = true;     /* a leader that is cut off steps down, and the others establish an epoch */
hidden byte handedOver = true;   /* after a handover, all follow the successor without an election */

/* Planted faults with the property that each breaks, and goals. The script reads this list. */
mtype = {
  /* search STORM=1 */
  COUNT_OLD_PROMISE, /* oneLeader: the leader counts a learner that had accepted the epoch before */
  SKIP_DISCOVERY,    /* oneLeader: a successor takes the next epoch without discovery */
  ACCEPT_OLD_EPOCH,  /* nothingLost: a learner follows a leader with an epoch below its accepted one */
  TRUST_ELECTION,    /* nothingLost: the leader does not reject a more recent history */
  COMMIT_ALONE,      /* nothingLost: the leader commits without a quorum */
  EMPTY_VOTES,       /* nothingLost: a server that has lost its disk votes */
  ADMIT_UNCONFIRMED, /* nothingLost: the leader admits a rejoining server without a new ping */
  LAST_COMMIT,       /* goal: every epoch commits a txn */
  TWO_LEADERS,       /* goal: a deposed leader proposes a txn */
  TRUNCATED,         /* goal: a learner loses a txn that was not committed */
  REJOINED,          /* goal: a rejoining server gets a committed txn back */

  /* search STORM=0 */
  LEAVE_ALONE,       /* undisturbed: a follower leaves a silent leader without asking the others */
  STEP_DOWN_EARLY,   /* undisturbed: the leader steps down when one follower is silent */
  IGNORE_LOOKING,    /* replaced: a voter that is already looking does not count as having lost the leader */
  NEVER_STEP_DOWN,   /* replaced: the leader goes on although its quorum is silent */
  TELL_SUCCESSOR,    /* handedOver: only the successor gets HANDOVER */
  AFTER_BAD_LINK,    /* goal: the ensemble comes to rest after a bad link */
  AFTER_CUT,         /* goal: the same after the leader is cut off */
  AFTER_HANDOVER     /* goal: the same after a handover */
}

/* ---- on disk ---- */

byte acceptedEpoch[3] = 1;
byte currentEpoch[3] = 1;
byte txns[3];               /* a bit for each epoch, whose leader proposes at most one txn */
bool rejoining[3];

#define txnOf(epoch) (1 << (epoch))
#define history(x)   (currentEpoch[x] * txnOf(LAST_EPOCH + 1) + txns[x])   /* ordered by epoch, then by zxid */

/* ---- in memory ---- */

mtype:role = { LOOKING, FOLLOWING, DISCOVERY, AWAITING_EPOCH_ACKS, SYNCHRONIZATION, BROADCAST }
mtype:role role[3] = { BROADCAST, FOLLOWING, FOLLOWING };   /* for a leader, its phase */
byte leader[3] = { NONE, 0, 0 };                            /* of a follower; otherwise NONE */

/* The leader's end of a link. It outlasts the learner's end while a packet is in flight. */
mtype:stage = { CLOSED, CONNECTED, AWAITING_ADMISSION, PINGED, EPOCH_PROPOSED, EPOCH_ACCEPTED, ACTIVE }
mtype:packet = { FOLLOWERINFO, ACKEPOCH, PING }
mtype:stage stages[6] = { ACTIVE, ACTIVE, CLOSED, CLOSED, CLOSED, CLOSED };
chan links[6] = [1] of { mtype:packet, byte };

#define index(l, f)    (2 * (l) + ((f) + 2 - (l)) % 3)
#define stage(l, f)    stages[index(l, f)]
#define toLeader(l, f) links[index(l, f)]
#define leads(x)       (role[x] != LOOKING && role[x] != FOLLOWING)

/* ---- the network, and what the properties need ---- */

mtype:incident = { NOT_YET, BAD_LINK, LEADER_CUT_OFF, HANDOVER }
mtype:incident incident = NOT_YET;
#define reaches(a, b)  (!(incident == BAD_LINK && a + b == 2 || incident == LEADER_CUT_OFF && (a == 0 || b == 0)))
#define receives(f)    (leader[f] == me && reaches(me, f))

byte begun = txnOf(1);      /* a bit for each epoch that has had a leader */
byte committed;
byte missed;                /* the txns that the leader of a later epoch has begun without */
bool wasElection;           /* without STORM */

/* As soon as a quorum has the leader's txns on disk. The leader would learn of it later, or never. */
inline commit() {
  committed = committed | txns[me];
  require(nothingLost, (committed & missed) == 0);
  reach(LAST_COMMIT, committed == txnOf(LAST_EPOCH + 1) - 2)
}

/* ---- roles ---- */

inline closeLink(l, f) {
  stage(l, f) = CLOSED;
  if :: toLeader(l, f) ? _, _ :: empty(toLeader(l, f)) fi
}

inline closeIfUnused(l, f) {
  if :: leader[f] != l && len(toLeader(l, f)) == 0 -> stage(l, f) = CLOSED :: else fi
}

inline look(x) {
  role[x] = LOOKING;
  leader[x] = NONE;
  closeIfUnused((x + 1) % 3, x);
  closeIfUnused((x + 2) % 3, x)
}

inline drop(l, f) {
  closeLink(l, f);
  if :: leader[f] == l && reaches(l, f) -> look(f) :: else fi
}

inline leave(x) {
  look(x);
  drop(x, (x + 1) % 3);
  drop(x, (x + 2) % 3)
}

#define IS_REJOINING 128
inline follow(f, l) {
  look(f);
  role[f] = FOLLOWING;
  leader[f] = l;
  closeLink(l, f);
  stage(l, f) = CONNECTED;
  toLeader(l, f) ! FOLLOWERINFO, acceptedEpoch[f] + IS_REJOINING * rejoining[f]
}

/* ---- a learner's answers to the leader, which is the running process ---- */

#define PROMISED_BEFORE 255
inline sendLeaderInfo(f) {
  stage(me, f) = EPOCH_PROPOSED;
  if
  :: receives(f) ->
     if
     :: acceptedEpoch[me] > acceptedEpoch[f] || planted(COUNT_OLD_PROMISE) && acceptedEpoch[me] == acceptedEpoch[f] ->
        acceptedEpoch[f] = acceptedEpoch[me];
        toLeader(me, f) ! ACKEPOCH, history(f)
     :: acceptedEpoch[me] < acceptedEpoch[f] && !planted(ACCEPT_OLD_EPOCH) -> look(f)
     :: else -> toLeader(me, f) ! ACKEPOCH, PROMISED_BEFORE
     fi
  :: else
  fi
}

/* DIFF, TRUNC or SNAP, with the proposals that are not committed yet, and NEWLEADER. */
inline sendHistory(f) {
  reach(TRUNCATED, txns[f] & ~txns[me]);
  reach(REJOINED, rejoining[f] && (txns[me] & committed));
  txns[f] = txns[me];
  currentEpoch[f] = currentEpoch[me];
  rejoining[f] = false;
  stage(me, f) = ACTIVE;
  if
  :: role[me] == SYNCHRONIZATION -> role[me] = BROADCAST; missed = missed | (txnOf(currentEpoch[me]) - 1) & ~txns[me]
  :: else
  fi;
  commit()
}

inline sendProposal(f) {
  if :: stage(me, f) == ACTIVE && receives(f) -> txns[f] = txns[me]; commit() :: else fi
}

/* ---- the leader's answers to a learner ---- */

inline beginEpoch(l) {
  require(oneLeader, !(begun & txnOf(acceptedEpoch[l])));
  begun = begun | txnOf(acceptedEpoch[l]);
  currentEpoch[l] = acceptedEpoch[l];
  role[l] = SYNCHRONIZATION
}

hidden byte value;
inline onFollowerInfo(f) {
  if
  :: value >= IS_REJOINING -> stage(me, f) = AWAITING_ADMISSION
  :: value < IS_REJOINING && role[me] != DISCOVERY -> sendLeaderInfo(f)
  :: value < IS_REJOINING && role[me] == DISCOVERY ->
     value = (value > acceptedEpoch[me] -> value : acceptedEpoch[me]);
     if
     :: value < LAST_EPOCH -> acceptedEpoch[me] = value + 1; role[me] = AWAITING_EPOCH_ACKS; sendLeaderInfo(f)
     :: else -> leave(me)   /* the bound of the search */
     fi
  fi
}

inline onAckEpoch(f) {
  stage(me, f) = EPOCH_ACCEPTED;
  if
  :: role[me] == AWAITING_EPOCH_ACKS && value != PROMISED_BEFORE ->
     if :: value > history(me) && !planted(TRUST_ELECTION) -> drop(me, f) :: else -> beginEpoch(me) fi
  :: else
  fi
}

#define arrives(packet, f) (reaches(me, f) && toLeader(me, f) ? [packet, _])
#define take(f)            toLeader(me, f) ? _, value
#define awaitsAdmission(f) (role[me] == BROADCAST && (stage(me, f) == AWAITING_ADMISSION || stage(me, f) == PINGED))

/* ---- election, silence and handover ---- */

#define votes(x)    (role[x] == LOOKING && !rejoining[x])
#define beats(a, b) (history(a) > history(b) || history(a) == history(b) && a > b)

#define suspects(f)       (role[f] == FOLLOWING && !reaches(f, leader[f]))
#define hasLostLeader(f)  (suspects(f) && leader[f] == leader[me] || role[f] == LOOKING && !planted(IGNORE_LOOKING))
#define isSilent(f)       (stage(me, f) != ACTIVE || !reaches(me, f))

inline handOver(successor, third) {
  if
  :: receives(successor) ->
     look(successor);
     role[successor] = DISCOVERY;
     if
     :: planted(SKIP_DISCOVERY) && acceptedEpoch[me] < LAST_EPOCH -> acceptedEpoch[successor]++; beginEpoch(successor)
     :: else
     fi;
     if
     :: receives(third) && stage(me, third) == ACTIVE && !planted(TELL_SUCCESSOR) -> follow(third, successor)
     :: else
     fi;
     leave(me);
     if :: !planted(TELL_SUCCESSOR) -> follow(me, successor) :: else fi
  :: else -> leave(me)
  fi
}

/* What a server does with one other server. It has two of these processes, whose steps do not overlap. */
#define peer  ((_pid + 1 + _pid / 3) % 3)
#define other (3 - me - peer)
active [6] proctype Peer() {
end:
  do
  /* A vote may be outdated when the winner leads, and a server may follow any leader, also an outdated one. */
  :: d_step { votes(me) && votes(peer) && reaches(me, peer) && beats(me, peer) && acceptedEpoch[me] < LAST_EPOCH ->
       role[me] = DISCOVERY;
       wasElection = !STORM
     }
  :: d_step { role[me] == LOOKING && leads(peer) && reaches(me, peer) -> follow(me, peer) }

  :: d_step { arrives(FOLLOWERINFO, peer) -> take(peer); onFollowerInfo(peer); closeIfUnused(me, peer) }
  :: d_step { arrives(ACKEPOCH, peer) -> take(peer); onAckEpoch(peer); closeIfUnused(me, peer) }
  :: d_step { stage(me, peer) == EPOCH_ACCEPTED && role[me] != AWAITING_EPOCH_ACKS && receives(peer) ->
       sendHistory(peer)
     }

  /* Admission: the quorum without the rejoining server answers a new ping. */
  :: d_step { awaitsAdmission(other) && stage(me, peer) == ACTIVE && receives(peer) &&
              len(toLeader(me, peer)) == 0 ->
       stage(me, other) = PINGED;
       toLeader(me, peer) ! PING, 0
     }
  :: d_step { arrives(PING, peer) ->
       take(peer);
       if :: stage(me, other) == PINGED -> sendLeaderInfo(other) :: else fi;
       closeIfUnused(me, peer)
     }
  :: d_step { planted(ADMIT_UNCONFIRMED) && awaitsAdmission(peer) -> sendLeaderInfo(peer) }

  /* A follower leaves a silent leader when a quorum has lost it. */
  :: d_step { suspects(me) && (reaches(me, peer) && hasLostLeader(peer) || planted(LEAVE_ALONE)) -> look(me) }

  :: d_step { role[me] == BROADCAST && stage(me, peer) == ACTIVE && (STORM || incident == NOT_YET && peer == 1) ->
       incident = (STORM -> incident : HANDOVER);
       handOver(peer, other)
     }
  od
}

active [3] proctype Server() {
end:
  do
  :: d_step { role[me] == BROADCAST && !(txns[me] & txnOf(currentEpoch[me])) ->
       txns[me] = txns[me] | txnOf(currentEpoch[me]);
       reach(TWO_LEADERS, role[next] == BROADCAST && currentEpoch[next] > currentEpoch[me]);
       sendProposal(next);
       sendProposal(previous);
       if :: planted(COMMIT_ALONE) -> commit() :: else fi
     }
  /* The leader steps down when a quorum is silent. */
  :: d_step { role[me] == BROADCAST && !planted(NEVER_STEP_DOWN) &&
              (isSilent(next) && isSilent(previous) || planted(STEP_DOWN_EARLY) && isSilent(previous)) -> leave(me) }
  :: d_step { STORM && role[me] != LOOKING -> leave(me) }
  /* The disk is lost, of one server at a time. */
  :: d_step { STORM && !rejoining[next] && !rejoining[previous] ->
       leave(me);
       acceptedEpoch[me] = 0;
       currentEpoch[me] = 0;
       txns[me] = 0;
       rejoining[me] = !planted(EMPTY_VOTES)
     }
  od
}

#define followsIn(f, l) (role[l] == BROADCAST && leader[f] == l && stage(l, f) == ACTIVE)

/* timeout is true when no server can do anything more. */
active [1 - STORM] proctype Incident() {
  if
  :: d_step { incident == NOT_YET -> incident = BAD_LINK }
  :: d_step { incident == NOT_YET -> incident = LEADER_CUT_OFF }
  :: incident == HANDOVER
  fi;
  atomic { timeout ->
    require(undisturbed, incident != BAD_LINK || !wasElection && followsIn(1, 0) && followsIn(2, 0));
    require(replaced, incident != LEADER_CUT_OFF || role[0] == LOOKING && (followsIn(1, 2) || followsIn(2, 1)));
    require(handedOver, incident != HANDOVER || !wasElection && followsIn(0, 1) && followsIn(2, 1));
    reach(AFTER_BAD_LINK, incident == BAD_LINK);
    reach(AFTER_CUT, incident == LEADER_CUT_OFF);
    reach(AFTER_HANDOVER, incident == HANDOVER)
  }
}

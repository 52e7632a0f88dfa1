/*
 * Early commits of one txn in one epoch, which server 0 leads. Disks and packets take any time.
 * zab.pml shows that a txn survives once a quorum has it. This shows that a quorum has, and keeps, what is answered.
 */
#include "common.pml"

hidden byte nothingLost = true;  /* no quorum of servers that may vote lacks an answered txn */
hidden byte readIsFresh = true;  /* a read at the leader shows an answered txn */

mtype = {
  /* search LOSSES=1 */
  ANNOUNCE_UNFLUSHED, /* nothingLost: the leader sends FLUSHED before its flush */
  ANSWER_UNFLUSHED,   /* nothingLost: the follower answers before its flush */
  OLDER_SNAPSHOT,     /* nothingLost: the leader sends a snapshot without the txn to a follower that got FLUSHED */
  ADMIT_AT_ONCE,      /* nothingLost: such a follower loses its disk, and votes again without the txn */
  READ_AT_ONCE,       /* readIsFresh: a read at the leader does not wait for the commit */
  ANSWERED_EARLY,     /* goal: a follower answers before the leader has committed */
  SNAPSHOT_AFTERWARDS /* goal: a follower that got FLUSHED is sent a snapshot */
}

mtype:packet = { PROPOSAL, FLUSHED, COMMIT }
chan toFollower[3] = [3] of { mtype:packet };

bool logged[3] = { true, false, false };
bool onDisk[3];
bool rejoining[3];
bool linked[3];
bool ackInFlight[3];
bool knowsFlush[3];
bool answered;

/* The leader's memory. */
bool leading = true;
bool acked[3];
bool sentFlush[3];  /* on the current link */
bool allowed[3];    /* on any link */
bool committed;

#define lacks(x)      (!onDisk[x] && !rejoining[x])
#define mayBeAhead(f) (allowed[f] && !committed)

inline unlink() {
  do :: toFollower[me] ? _ :: empty(toFollower[me]) -> break od;
  linked[me] = false;
  ackInFlight[me] = false;
  knowsFlush[me] = false;
  sentFlush[me] = false;
  logged[me] = onDisk[me]
}

/* What is committed is on the follower's disk before it may vote again. A proposal is not. */
inline synchronize(keepsLog) {
  acked[me] = false;
  onDisk[me] = committed || keepsLog && onDisk[me];
  logged[me] = onDisk[me];
  rejoining[me] = false;
  linked[me] = true;
  if :: !onDisk[me] -> toFollower[me] ! PROPOSAL :: else fi
}

active proctype Leader() {
end:
  do
  :: d_step { leading -> onDisk[0] = true }
  :: d_step { leading && !committed && onDisk[0] + acked[1] + acked[2] >= 2 ->
       committed = true;
       answered = true;
       eachVoter { if :: linked[v] -> toFollower[v] ! COMMIT :: else fi };
       skip
     }
  :: d_step { leading && (!mayBeAhead(1) && !mayBeAhead(2) || planted(READ_AT_ONCE)) ->
       require(readIsFresh, committed || !answered)
     }
  /* Its packets may still arrive. */
  :: leading = false
  :: d_step { LOSSES && !leading && !rejoining[1] && !rejoining[2] -> onDisk[0] = false; rejoining[0] = true }
  :: d_step { require(nothingLost, !answered || lacks(0) + lacks(1) + lacks(2) < 2) }
  od
}

/* A follower, and the leader's end of its link. */
active [2] proctype Follower() {
end:
  do
  :: d_step { leading && linked[me] && !sentFlush[me] && !committed && (onDisk[0] || planted(ANNOUNCE_UNFLUSHED)) ->
       toFollower[me] ! FLUSHED;
       sentFlush[me] = true;
       allowed[me] = true
     }
  :: d_step { toFollower[me] ? PROPOSAL -> logged[me] = true }
  :: d_step { toFollower[me] ? FLUSHED -> knowsFlush[me] = true }
  :: toFollower[me] ? COMMIT
  :: d_step { linked[me] && logged[me] -> onDisk[me] = true; ackInFlight[me] = true }
  :: d_step { ackInFlight[me] -> ackInFlight[me] = false; acked[me] = true }
  :: d_step { knowsFlush[me] && (onDisk[me] || planted(ANSWER_UNFLUSHED)) ->
       answered = true;
       reach(ANSWERED_EARLY, !committed)
     }

  :: d_step { linked[me] -> unlink() }
  :: d_step { LOSSES && !rejoining[next] && !rejoining[previous] -> onDisk[me] = false; rejoining[me] = true; unlink() }

  :: d_step { leading && !linked[me] && !rejoining[me] -> synchronize(true) }
  :: d_step { leading && !linked[me] && !rejoining[me] && (!mayBeAhead(me) || planted(OLDER_SNAPSHOT)) ->
       reach(SNAPSHOT_AFTERWARDS, allowed[me]);
       synchronize(false)
     }
  :: d_step { leading && rejoining[me] && (!mayBeAhead(me) || planted(ADMIT_AT_ONCE)) -> synchronize(false) }
  od
}

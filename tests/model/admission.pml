/*
 * The admission of a server that has lost its disk, with five voters. The server may have promised to follow a rival
 * candidate, which still counts that promise. With three voters, zab.pml shows that a ping is enough.
 */
#include "common.pml"

hidden byte nothingLost = true;  /* a quorum follows the candidate only if the candidate has each committed txn */

mtype = {
  /* search TXNS=3 */
  PING_ALONE,     /* nothingLost: the leader admits the server when a quorum has answered a ping */
  EARLIER_TXN,    /* nothingLost: the leader waits for a txn that it proposed before the server returned */
  BY_TXN,         /* goal: the leader admits a server that has lost a promise, and commits a txn with it */
  BY_ALL,         /* goal: the leader admits the server without a txn, because all other voters have answered */
  RIVAL_LEADS     /* goal: the candidate gets a quorum after the admission */
}

#define LEADER    0
#define LOSER     1
#define CANDIDATE 4
#define bit(x)    (1 << (x))
#define ALL       31
#define isQuorum(set) (((set) & 1) + ((set) >> 1 & 1) + ((set) >> 2 & 1) + ((set) >> 3 & 1) + ((set) >> 4 & 1) >= 3)

#define INTACT   0
#define EMPTIED  1
#define WAITING  2
#define ADMITTED 3
byte loser;

byte length[5];        /* the number of txns in the log */
byte accepted;         /* a bit for each voter that has the candidate's epoch on its disk */

/* What the leader knows. An acknowledgement still counts after its sender has lost its disk. */
byte acked[5];
byte committed;
byte answered;         /* a bit for each answer to the ping for the admission */
byte awaited;          /* the txn for the admission */

/* What the candidate knows. */
byte promised, synchronized;

#define self          _pid
#define hasVote       (self != LOSER || loser == INTACT || loser == ADMITTED)
#define isLoyal       (hasVote && !(accepted & bit(self)))
#define ack(x, txn)   ((acked[x] >= (txn)) << (x))
#define acks(txn)     (ack(0, txn) | ack(1, txn) | ack(2, txn) | ack(3, txn) | ack(4, txn))
#define leads         (!(accepted & bit(LEADER)))
#define firstNewTxn   (length[LEADER] + !(planted(EARLIER_TXN) && length[LEADER] > committed))

/* An open connection proves nothing: the leader may not have noticed that the voter has left. */
#define allArePresent ((answered | bit(LOSER)) == ALL)
#define mayAdmit      (isQuorum(answered) && (allArePresent || isQuorum(acks(awaited) & ~bit(LOSER)) || \
    planted(PING_ALONE)))

inline check() {
  require(nothingLost, !isQuorum(synchronized) || length[CANDIDATE] >= committed)
}

inline receive() {
  length[self]++;
  acked[self] = length[self]
}

inline commit() {
  committed++;
  reach(BY_TXN, loser == ADMITTED && promised & ~accepted && !isQuorum(acks(committed) & ~bit(LOSER)));
  check()
}

/* The server gets all txns, also the uncommitted ones. */
inline admit() {
  reach(BY_ALL, length[LEADER] < awaited);
  loser = ADMITTED;
  length[LOSER] = length[LEADER];
  acked[LOSER] = length[LEADER];
  answered = 0;
  awaited = 0
}

/* The candidate compares histories only until a quorum has promised. Later learners are truncated. */
#define mayPromise (hasVote && !isQuorum(promised) && (self == CANDIDATE || promised) && \
    length[self] <= length[CANDIDATE])

inline followCandidate() {
  accepted = accepted | bit(self);
  synchronized = synchronized | bit(self);
  length[self] = length[CANDIDATE];
  reach(RIVAL_LEADS, loser == ADMITTED && isQuorum(synchronized) && committed > 0);
  check()
}

active [5] proctype server() {
end:
  do
  :: d_step { isLoyal && length[self] < (self == LEADER -> TXNS : length[LEADER]) && leads -> receive() }
  :: d_step { self == LEADER && leads && isQuorum(acks(committed + 1)) -> commit() }
  :: d_step { mayPromise -> accepted = accepted | bit(self); promised = promised | bit(self) }
  :: d_step { hasVote && isQuorum(promised) -> followCandidate() }
  :: d_step { self == LOSER && loser == INTACT -> loser = EMPTIED; length[self] = 0; accepted = accepted & ~bit(self) }
  :: d_step { self == LOSER && loser == EMPTIED -> loser = WAITING; awaited = firstNewTxn }
  :: d_step { isLoyal && loser == WAITING -> answered = answered | bit(self) }
  :: d_step { self == LEADER && leads && loser == WAITING && mayAdmit -> admit() }
  od
}

/// Who may vote, and whose history counts. Start at the table of transitions in `VotingState`.
@NullMarked
package io.quorate.replica.voting;

import org.jspecify.annotations.NullMarked;

/// Fast leader election: servers exchange votes until a quorum agrees on a leader.
///
/// A server answers notifications in every state, so the election and its round counter live as long as the
/// process.
@NullMarked
package io.quorate.zab.election;

import org.jspecify.annotations.NullMarked;

/// How clients share a server: their names, the order of their turns, and the operator's rules.
@NullMarked
package io.quorate.replica.fairness;

import org.jspecify.annotations.NullMarked;

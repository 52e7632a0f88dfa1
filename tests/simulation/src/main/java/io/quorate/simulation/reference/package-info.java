/// A second implementation of the tree and the sessions. It is as simple as possible, and written from the
/// specification, not from the product. It keeps the state after every txn.
///
/// Imports only {@code model} and {@code protocol}. It must not call {@code tree} or {@code operation}, or it
/// would share their bugs.
@NullMarked
package io.quorate.simulation.reference;

import org.jspecify.annotations.NullMarked;

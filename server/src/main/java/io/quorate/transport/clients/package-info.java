/// The client ports: accept connections, read requests, write replies, and answer four-letter words.
///
/// Requests become events in the order of their connection, and replies are sent in the order in which they
/// were given. No client can make a queue, a frame or a table grow beyond its limit.
@NullMarked
package io.quorate.transport.clients;

import org.jspecify.annotations.NullMarked;

/// The watches of one server.
///
/// Depends only on {@link io.quorate.model}. A watch belongs to one connection and one path, is kept only in
/// memory, and is removed when the connection closes. The same calls give the same notifications in the same
/// order. Note that this package only finds the watchers of an event. The caller checks their read permission,
/// and a one-shot watch is consumed even if that check fails.
///
/// | kind | set by | one-shot | fires on |
/// | --- | --- | --- | --- |
/// | data | getData, exists | yes | created, data changed, deleted of the znode |
/// | child | getChildren | yes | children changed, deleted of the znode |
/// | persistent | addWatch 0 | no | all four of that znode alone |
/// | persistent recursive | addWatch 1 | no | created, data changed, deleted of the znode and all below |
@NullMarked
package io.quorate.watch;

import org.jspecify.annotations.NullMarked;

/// The replies to four-letter words, in ZooKeeper's layout.
@NullMarked
package io.quorate.admin.words;

import org.jspecify.annotations.NullMarked;

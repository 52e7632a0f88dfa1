/// ZooKeeper's toolkits beside ours, on the same files.
@NullMarked
package io.quorate.toolkit;

import org.jspecify.annotations.NullMarked;

/// Tests logins and exchanges without sockets, and compares principal mapping with ZooKeeper's.
@NullMarked
package io.quorate.sasl;

import org.jspecify.annotations.NullMarked;

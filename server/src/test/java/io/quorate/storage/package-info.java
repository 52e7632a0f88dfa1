/// Tests of durability. They use the real disk to compare with ZooKeeper's classes or to check bytes in files,
/// and an in-memory disk to simulate power loss. A successful load is not enough: the state must match an exact
/// prefix of the appended txns, and include all acknowledged ones.
@NullMarked
package io.quorate.storage;

import org.jspecify.annotations.NullMarked;

package io.quorate.tree;

/// The stat fields of a znode that change when a child is created or deleted.
///
/// @param cversion the stored cversion: the number of children ever created
/// @param pzxid the zxid of the last txn that created or deleted a child
record ChildHistory(int cversion, long pzxid) {}

/// Main classes by ZooKeeper's names; see {@link org.apache.zookeeper}.
@NullMarked
package org.apache.zookeeper.server.quorum;

import org.jspecify.annotations.NullMarked;

/// Main classes by ZooKeeper's names; see {@link org.apache.zookeeper}.
@NullMarked
package org.apache.zookeeper.client;

import org.jspecify.annotations.NullMarked;

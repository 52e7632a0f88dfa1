/// Main classes by ZooKeeper's names; see {@link org.apache.zookeeper}.
@NullMarked
package org.apache.zookeeper.server.auth;

import org.jspecify.annotations.NullMarked;

/// The commands of ZooKeeper's HTTP admin server, and the health checks.
@NullMarked
package io.quorate.admin.http;

import org.jspecify.annotations.NullMarked;

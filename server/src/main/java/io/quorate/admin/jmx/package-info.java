/// The JMX interface: beans with ZooKeeper's names and attributes.
@NullMarked
package io.quorate.admin.jmx;

import org.jspecify.annotations.NullMarked;

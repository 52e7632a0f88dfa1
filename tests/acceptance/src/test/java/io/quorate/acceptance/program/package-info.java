/// A Java application that runs with each version of ZooKeeper's client.
///
/// It depends only on that client, and the tests compile it again for each version. `Program` runs the steps named
/// in its arguments, prints each completed step, and exits at the first failure. `Since35` must use no API newer
/// than 3.5; `Since34` cannot even close `ZooKeeper` by try-with-resources.
@NullMarked
package io.quorate.acceptance.program;

import org.jspecify.annotations.NullMarked;

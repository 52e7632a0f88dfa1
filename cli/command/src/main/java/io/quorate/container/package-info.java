/// Prepares a server's start in the container image. A dialect is the variables, paths and user of an image that
/// this one replaces. The scripts in `packaging/container` run [io.quorate.container.ContainerMain].
@NullMarked
package io.quorate.container;

import org.jspecify.annotations.NullMarked;

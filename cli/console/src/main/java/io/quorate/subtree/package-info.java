/// Operations on whole subtrees, shared by the shell and the console. They rely on the client only.
///
/// {@link SubtreeWalk} finds znodes, {@link ZnodeReader} reads them, {@link Pipeline} and {@link MultiPipeline} send
/// the writes. None of them holds a whole subtree in memory. {@link Omissions} decides whether a znode without
/// permission is skipped or fails the operation.
///
/// An exported file is JSON or YAML:
///
/// ```
/// path: /app                  what the others are below
/// znodes:                     parents before their children
///   - path: /app/config
///     data: "text"            or base64
///     acl: [ "world:anyone:cdrwa" ]
///     counter: 12             number of its next sequential child, if it is not the number of children
/// ```
///
/// A file need not contain all parents of its znodes: the console can export a selection.
@NullMarked
package io.quorate.subtree;

import org.jspecify.annotations.NullMarked;

/// The file format of `export` and `import`, as JSON or YAML. The shell and the console share it, so that each reads
/// what the other writes. It relies on the client only.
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
package io.quorate.export;

import org.jspecify.annotations.NullMarked;

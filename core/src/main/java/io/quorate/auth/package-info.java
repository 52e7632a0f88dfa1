/// Authentication schemes and ACL checks.
///
/// Operators can implement {@link io.quorate.auth.Scheme}. The server loads such classes at startup and passes
/// the instances in.
///
/// Depends only on {@link io.quorate.model}. The checks are stateless, so the same ACL, identities and settings
/// give the same result on every server. Note that `super` and `auth` never appear in stored ACLs. `super` is
/// an identity that passes every check. `auth` is a shorthand in requests, and is replaced by the caller's
/// identities.
@NullMarked
package io.quorate.auth;

import org.jspecify.annotations.NullMarked;

/** Resolved token permissions and ACL settings, which servers and agents share. */
@NullMarked
package dev.praetor.protocol.auth;

import org.jspecify.annotations.NullMarked;

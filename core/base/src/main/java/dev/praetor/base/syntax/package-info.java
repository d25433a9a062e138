/**
 * Syntax checks for the configuration files that applications keep in keys. The commands, the HTTP API and the leader
 * share them, so they never disagree.
 *
 * <p>A value may be a secret, and an error ends up in CI logs and in {@code doctor}. The parsers' own messages quote
 * their input, so every reason here is fixed text, and the position is all that depends on the value.
 */
@NullMarked
package dev.praetor.base.syntax;

import org.jspecify.annotations.NullMarked;

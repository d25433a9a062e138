/** Keeps the certificate and ACL token of an agent that {@code praetor init} or {@code praetor join} set up. */
@NullMarked
package dev.praetor.agent.join;

import org.jspecify.annotations.NullMarked;

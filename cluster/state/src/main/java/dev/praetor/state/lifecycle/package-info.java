/**
 * Writes to nodes, services, checks and sessions. They share a package because they cascade: a failing check ends a
 * session, which in turn fails its session checks.
 */
@NullMarked
package dev.praetor.state.lifecycle;

import org.jspecify.annotations.NullMarked;

/**
 * The leader's background tasks, such as expiring sessions, reaping tombstones and reconciling members with the
 * catalog.
 */
@NullMarked
package dev.praetor.server.leader;

import org.jspecify.annotations.NullMarked;

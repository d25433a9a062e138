/**
 * The leader's background duties, such as expiring sessions, reaping tombstones and reconciling members with the
 * catalog.
 */
@NullMarked
package dev.praetor.server.leader;

import org.jspecify.annotations.NullMarked;

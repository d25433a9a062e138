/** The leader's conversions of state that earlier releases stored; see docs/internals/stored-data.md. */
@NullMarked
package dev.praetor.server.upgrade;

import org.jspecify.annotations.NullMarked;

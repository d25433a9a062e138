/** Holds flapping checks critical, on the leader. */
@NullMarked
package dev.praetor.server.flap;

import org.jspecify.annotations.NullMarked;

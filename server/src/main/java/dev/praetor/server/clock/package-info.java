/** Keeps a wrong wall clock from deleting data. */
@NullMarked
package dev.praetor.server.clock;

import org.jspecify.annotations.NullMarked;

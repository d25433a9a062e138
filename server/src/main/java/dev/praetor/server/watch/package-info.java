/** Blocking and non-blocking queries: shared evaluation, filtered views and waiters. */
@NullMarked
package dev.praetor.server.watch;

import org.jspecify.annotations.NullMarked;

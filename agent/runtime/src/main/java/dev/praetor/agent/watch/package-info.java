/** Watches: repeated blocking queries that invoke a program or URL on each change. */
@NullMarked
package dev.praetor.agent.watch;

import org.jspecify.annotations.NullMarked;

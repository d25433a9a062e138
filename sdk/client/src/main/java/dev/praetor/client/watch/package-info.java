/** Watches: one blocking query loop per distinct query, shared by any number of readers. */
@NullMarked
package dev.praetor.client.watch;

import org.jspecify.annotations.NullMarked;

/** Automatic removal of failed client agents. */
@NullMarked
package dev.praetor.server.cleanup;

import org.jspecify.annotations.NullMarked;

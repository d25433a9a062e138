/** End-to-end tests of the {@code kv sync} command. */
@NullMarked
package dev.praetor.interop.sync;

import org.jspecify.annotations.NullMarked;

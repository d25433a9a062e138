/** The client's event loop and clock. */
@NullMarked
package dev.praetor.client.time;

import org.jspecify.annotations.NullMarked;

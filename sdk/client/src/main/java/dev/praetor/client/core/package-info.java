/** Builds, wires up and closes the client. */
@NullMarked
package dev.praetor.client.core;

import org.jspecify.annotations.NullMarked;

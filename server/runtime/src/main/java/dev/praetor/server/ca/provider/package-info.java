/** The interface to the holder of the CA's keys, its settings, and the built-in implementation. */
@NullMarked
package dev.praetor.server.ca.provider;

import org.jspecify.annotations.NullMarked;

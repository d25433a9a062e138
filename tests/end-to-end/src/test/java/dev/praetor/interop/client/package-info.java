/** Tests of third-party clients and the Java client against the packaged binary. */
@NullMarked
package dev.praetor.interop.client;

import org.jspecify.annotations.NullMarked;

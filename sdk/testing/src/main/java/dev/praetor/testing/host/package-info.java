/** Hosts for the test servers: in this JVM alongside the application, or in a subprocess on a newer JDK. */
@NullMarked
package dev.praetor.testing.host;

import org.jspecify.annotations.NullMarked;

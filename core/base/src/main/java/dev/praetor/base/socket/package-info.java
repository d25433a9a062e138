/** Socket utilities that the JDK lacks: Go-style addresses, deadlines and Unix datagram sockets. */
@NullMarked
package dev.praetor.base.socket;

import org.jspecify.annotations.NullMarked;

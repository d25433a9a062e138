/** The server port listener: limits, protocol byte, TLS and dispatch (wire-rpc.md section 1). */
@NullMarked
package dev.praetor.rpc.port;

import org.jspecify.annotations.NullMarked;

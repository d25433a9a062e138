/** Yamux stream multiplexing, as a state machine without I/O (wire-rpc.md section 2). */
@NullMarked
package dev.praetor.rpc.yamux;

import org.jspecify.annotations.NullMarked;

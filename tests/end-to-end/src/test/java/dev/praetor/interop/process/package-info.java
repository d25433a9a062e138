/** Tests of the binary as a process: startup, command names, crash recovery and shutdown. */
@NullMarked
package dev.praetor.interop.process;

import org.jspecify.annotations.NullMarked;

/** Runs servers as real processes, each with its own address, disk and clock, and provides ways to inject faults. */
@NullMarked
package dev.praetor.interop.fault.cluster;

import org.jspecify.annotations.NullMarked;

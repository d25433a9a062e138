/** Snapshot connections (first byte 5), which stream a snapshot in either direction (wire-rpc.md section 8). */
@NullMarked
package dev.praetor.rpc.stream;

import org.jspecify.annotations.NullMarked;

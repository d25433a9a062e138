/** Server discovery (wire-grpc.md section 7.2). */
@NullMarked
package dev.praetor.grpc.discovery;

import org.jspecify.annotations.NullMarked;

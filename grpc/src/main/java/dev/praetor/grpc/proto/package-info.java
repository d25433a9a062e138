/** A schemaless protobuf reader and writer. Callers supply the field numbers. */
@NullMarked
package dev.praetor.grpc.proto;

import org.jspecify.annotations.NullMarked;

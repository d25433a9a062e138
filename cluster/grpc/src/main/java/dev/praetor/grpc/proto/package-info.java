/**
 * Table-driven protobuf. A {@link dev.praetor.grpc.proto.MessageType} binds a table of fields to a record; the same
 * table drives encoding, decoding and server reflection. Protobuf's own library is used only as the oracle in tests.
 */
@NullMarked
package dev.praetor.grpc.proto;

import org.jspecify.annotations.NullMarked;

/** Go's net/rpc with msgpack bodies: requests and responses on a byte stream (wire-rpc.md section 3). */
@NullMarked
package dev.praetor.rpc.call;

import org.jspecify.annotations.NullMarked;

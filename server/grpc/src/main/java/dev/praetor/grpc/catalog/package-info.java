/** The protobuf encoding of service instances with their nodes and checks (wire-grpc.md section 5.3). */
@NullMarked
package dev.praetor.grpc.catalog;

import org.jspecify.annotations.NullMarked;

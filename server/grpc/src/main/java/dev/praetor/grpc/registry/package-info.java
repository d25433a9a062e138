/** The methods that each port serves. */
@NullMarked
package dev.praetor.grpc.registry;

import org.jspecify.annotations.NullMarked;

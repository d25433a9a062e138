/** Ties a stream to the permissions of its token. */
@NullMarked
package dev.praetor.grpc.auth;

import org.jspecify.annotations.NullMarked;

/** Server reflection, which lets tools list and call services without {@code .proto} files. */
@NullMarked
package dev.praetor.grpc.reflection;

import org.jspecify.annotations.NullMarked;

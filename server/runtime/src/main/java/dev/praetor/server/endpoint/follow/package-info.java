/** The server side of server-sent events. */
@NullMarked
package dev.praetor.server.endpoint.follow;

import org.jspecify.annotations.NullMarked;

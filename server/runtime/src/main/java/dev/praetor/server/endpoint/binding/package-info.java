/** Binds routes to API gateways: the pure plan, and the controller that applies it. */
@NullMarked
package dev.praetor.server.endpoint.binding;

import org.jspecify.annotations.NullMarked;

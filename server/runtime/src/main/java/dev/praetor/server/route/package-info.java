/** Routes RPCs to the services that handle them. */
@NullMarked
package dev.praetor.server.route;

import org.jspecify.annotations.NullMarked;

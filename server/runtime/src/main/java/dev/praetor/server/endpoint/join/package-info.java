/** Join tokens, the enrollment of nodes, and the renewal of their credentials. */
@NullMarked
package dev.praetor.server.endpoint.join;

import org.jspecify.annotations.NullMarked;

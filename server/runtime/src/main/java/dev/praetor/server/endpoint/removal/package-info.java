/**
 * Permanent removal of instances and nodes, which {@code /v1/catalog/deregister} cannot do while the node's agent is
 * alive.
 */
@NullMarked
package dev.praetor.server.endpoint.removal;

import org.jspecify.annotations.NullMarked;

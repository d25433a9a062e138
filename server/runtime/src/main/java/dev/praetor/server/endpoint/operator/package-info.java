/** The Operator RPC methods: Raft peers, autopilot and usage. */
@NullMarked
package dev.praetor.server.endpoint.operator;

import org.jspecify.annotations.NullMarked;

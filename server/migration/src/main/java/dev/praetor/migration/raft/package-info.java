/** The Raft messages that Praetor exchanges with Consul's servers (wire-rpc.md section 10). */
@NullMarked
package dev.praetor.migration.raft;

import org.jspecify.annotations.NullMarked;

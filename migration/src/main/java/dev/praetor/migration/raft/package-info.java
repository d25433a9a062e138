/** The three Raft messages that Praetor sends to Consul's servers (wire-rpc.md section 10). */
@NullMarked
package dev.praetor.migration.raft;

import org.jspecify.annotations.NullMarked;

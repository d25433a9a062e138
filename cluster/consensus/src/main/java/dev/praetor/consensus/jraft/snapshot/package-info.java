/**
 * Stores Raft snapshots and transfers them between members.
 *
 * <p>This replaces JRaft's snapshot storage, but keeps its directory layout and protocol. JRaft's storage trusts a
 * metadata file without a checksum, lets a download replace the previous snapshot before anyone has read it, and treats
 * every I/O error as fatal, even one on the sender's disk.
 */
@NullMarked
package dev.praetor.consensus.jraft.snapshot;

import org.jspecify.annotations.NullMarked;

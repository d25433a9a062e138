/**
 * The history journal: each server's record of the changes that it applied.
 *
 * <h2>The problem</h2>
 *
 * <p>History, past reads and rollbacks need to know what each write changed, for days. The Raft log cannot tell them:
 * it holds commands instead of their effects, and is truncated after each snapshot. The replicated state is the wrong
 * place too, because it lives on the heap and is copied into every snapshot. So every server derives the records itself
 * while it applies the log, and keeps them on its own disk. That must not add an fsync to a write, and a failure of the
 * journal must not fail a write.
 *
 * <h2>Terms and format</h2>
 *
 * <ul>
 *   <li>A <em>record</em> is one object before and after one command, with the command's index, time and author.
 *       Records are ordered by {@link Position}, which is the same on every server.
 *   <li>A {@link Section} holds the records of keys, of the catalog or of the configuration, and has its own size
 *       limit.
 *   <li>A {@link Segment} is a run of records within a section, about a sixteenth of its size or age limit.
 *   <li>A <em>block</em> is up to 512 records of a segment. {@link RocksStore} stores it as three RocksDB entries: the
 *       records, and two indexes for lookups by name ({@link BlockKeys}, {@link BlockIndex}).
 *   <li>The {@link Manifest} lists the segments. Its <em>head</em> is the index of the last command that the journal
 *       has seen. Each section has a <em>floor</em>, at or below which its records are expired or missing.
 * </ul>
 *
 * <h2>The invariant</h2>
 *
 * <p>A section has every record above its floor and up to the head, exactly once, except for keys that are excluded
 * from history or have a higher floor of their own ({@link Evictions}). The history of an object never has a hole in
 * the middle: when the journal loses records, it raises a floor past them. This matters because a past read starts from
 * the current state and undoes the later changes ({@link PastStates}). With a hole it would return wrong data; with a
 * raised floor it returns an error.
 *
 * <h2>Durability and crash recovery</h2>
 *
 * <p>The store has no write-ahead log, because the Raft log already is one. Raft replays only the entries after its
 * latest snapshot, so {@link Journal#beforeSnapshot} flushes the journal before each snapshot is saved. Unless the
 * journal's disk has failed, the head on disk is therefore never behind that snapshot:
 *
 * <pre>
 *  index ---------+-------------------+---------------------+--------------------+-->
 *               floor           Raft snapshot          head on disk         last entry
 *  journal        |========= survives a crash ==============|.. lost in a crash .|
 *  Raft replay                        |------ skipped ------|-- recorded again --|
 * </pre>
 *
 * <p>The manifest is saved only between commands, in one atomic batch with the records that were still on the heap.
 * After a crash, the store deletes any blocks that were written after the surviving manifest, and the replay continues
 * from its head.
 *
 * <h2>Gaps and disk failures</h2>
 *
 * <p>A follower that installs the leader's snapshot never sees the commands in it. It drops its records, sets the
 * floors to the snapshot's index, and marks the sections <em>incomplete</em>. {@link JournalCopier} then fetches older
 * records from the other servers, newest first, and lowers the floor after each page. A failed disk is repaired in the
 * same way:
 *
 * <pre>
 *  +----------+  snapshot installed, or records dropped for disk space  +------------+
 *  | on disk, | ------------------------------------------------------> | on disk,   |
 *  | complete | <------------------------------------------------------ | incomplete |
 *  +----------+              no peer has any older records              +------------+
 *       |                                                                  |      ^
 *       | disk error        +---------------------------+      disk error  |      | an empty store
 *       +-----------------> | in memory, with at most   | <----------------+      | can be created
 *                           | 4 MiB of each section     | ------------------------+
 *                           +---------------------------+
 * </pre>
 *
 * <h2>Retention and erasure</h2>
 *
 * <p>Records expire by raising the floor, which hides them at once. A segment is deleted when all its records are
 * hidden, or when it is the oldest in a section that is too large. An erasure likewise takes effect at once as a rule
 * in the manifest. {@link Maintenance} later rewrites the affected blocks, and has RocksDB compact dropped and
 * rewritten segments, so that the values also leave the files.
 *
 * <h2>Eviction</h2>
 *
 * <p>If a full section always dropped its oldest segment, one busy key would push out the history of all others. So
 * when the section of keys exceeds its limit, the {@link Evictor} measures which keys fill each segment
 * ({@link SegmentUsage}), picks an old segment and the heaviest keys in it ({@link EvictionPlan}), and rewrites it
 * without their records ({@link SegmentRewrite}). Each of those keys gets its own floor. The oldest segment is dropped
 * only if there is little to evict. All this runs in the background, so the section may exceed its limit by some
 * <em>slack</em>; beyond that, the apply thread drops the oldest segments, which reads no records.
 *
 * <p>Two simpler designs fail. Removing only the values frees almost nothing if they are small. Choosing records by
 * their size or prefix hits a large recursive delete, which is the write that most needs a rollback.
 *
 * <h2>Trials</h2>
 *
 * <p>A trial's records have the kind code 12, the candidate's ID as their subject, and a msgpack {@code TrialSummary}
 * as each version. They are in the catalog's section, under one shared {@link Term}. A list includes
 * trials only if its request asks for them. A new kind needs a cluster version, because a server fails on an unknown
 * one. A new cause does not, because causes are strings.
 *
 * <h2>Threads</h2>
 *
 * <p>The apply thread appends under the {@link Journal}'s lock. A reader takes a {@link JournalView}, which pairs a
 * copy of the manifest with the state at the same index, and scans the store without that lock. Records may expire
 * or be evicted meanwhile, so the reader checks the floors again when it is done. If a segment is rewritten during a
 * scan, the view continues in its replacement.
 */
@NullMarked
package dev.praetor.server.journal;

import org.jspecify.annotations.NullMarked;

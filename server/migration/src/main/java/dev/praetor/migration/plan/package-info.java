/**
 * Moves a running datacenter from Consul's servers to Praetor's (the <em>takeover</em>) and back (the
 * <em>handback</em>).
 *
 * <h2>The problem</h2>
 *
 * Consul's servers and Praetor's servers are two separate Raft clusters, each with its own leader, log and state. No
 * transaction spans both. Praetor must copy Consul's state and then start to accept writes, while clients keep writing
 * to Consul and while any server may crash and any message may be lost or arrive late. Two things must always hold:
 *
 * <ol>
 *   <li><b>One writer.</b> The two clusters never accept writes at the same time.
 *   <li><b>No lost write.</b> The cluster that accepts writes has every write that either cluster has acknowledged.
 * </ol>
 *
 * Consul is unmodified and has no command to stop for good. So Praetor's leader sends it ordinary Raft messages, as if
 * it were Consul's leader, and lets Consul's own Raft rules stop it. In this note, "Praetor" sends and commits through
 * its current leader. A "server" is one of Consul's voters, and a "majority" is more than half of all of them,
 * including those that do not respond.
 *
 * <h2>The Raft rules that this relies on</h2>
 *
 * A Raft cluster elects a leader, which appends each write to its log and copies the entry to the other servers. Time
 * is divided into numbered <em>terms</em>; each election starts a new one. An entry has an <em>index</em> (its position
 * in the log) and the term in which it was created. A <em>snapshot</em> is the state up to some index.
 *
 * <ul>
 *   <li><b>Majority rule.</b> A candidate needs the votes of a majority of the <em>voters</em> to become leader, and a
 *       leader acknowledges a write only after a majority has stored it. Any two majorities share a server.
 *   <li><b>Term rule.</b> A server keeps the highest term that it has seen on disk, including a term in which it voted.
 *       It rejects every message from a lower term. It follows whoever claims to lead in a higher term, even if it
 *       was the leader itself, and without checking that the sender is a voter.
 *   <li><b>Voter rule.</b> The list of voters is itself a log entry, called a <em>configuration</em>. A server obeys
 *       the last one in its log as soon as it has stored it. It votes only for a candidate on that list, and as a
 *       candidate it counts only the votes of that list. A leader changes the list only after a majority has stored an
 *       entry of its term.
 *   <li><b>Log rule.</b> Logs whose last entries have the same term are prefixes of the longest one. Only a leader
 *       changes a log. A new leader first appends an empty entry in its own term, and overwrites entries of its
 *       followers that conflict with its log.
 *   <li><b>Timeout rule.</b> A voter that hears from no leader for some seconds starts an election. A leader prevents
 *       that with <em>heartbeats</em>. The message <em>TimeoutNow</em> makes a server start one at once.
 * </ul>
 *
 * <h2>Vocabulary</h2>
 *
 * <dl>
 *   <dt>relay
 *   <dd>To forward a client's request to Consul's servers, and return their response.
 *   <dt>record, phase
 *   <dd>The record is one row in Praetor's replicated state, so it survives the crash of Praetor's leader. It holds the
 *       phase (see the diagram), the last reserved term, and Consul's servers with the ends of their logs.
 *   <dt>preflight, rehearsal
 *   <dd>Checks that Consul's version and setup allow a takeover, and the work before the pause: a copy of the state,
 *       and the proof that replaying Consul's log keeps that copy current.
 *   <dt>reserved term
 *   <dd>A term of Consul's Raft for Praetor's messages, at least 1,000 above any that Praetor has seen. Praetor commits
 *       it to the record before using it, so every attempt has a higher term than all earlier ones. It is unrelated to
 *       the terms of Praetor's own Raft cluster.
 *   <dt>hold
 *   <dd>Praetor's servers let requests wait instead of serving or relaying them. Clients see a pause, not an error.
 *   <dt>fence
 *   <dd>An empty message in the reserved term. By the term rule, it deposes Consul's leader and freezes the receiver's
 *       log. A fence is temporary: if Praetor's heartbeats stop, Consul elects a leader in a still higher term.
 *   <dt>cut
 *   <dd>The highest index that a majority has stored. Every acknowledged write is at or below it.
 *   <dt>replica, tail
 *   <dd>The replica is Praetor's copy of Consul's state at some index. The tail is the entries from there to the cut.
 *   <dt>seal
 *   <dd>A configuration whose only voter is Praetor's leader, appended to a server's log. Praetor never takes part in
 *       Consul's elections. So by the voter rule, a sealed server can neither win an election nor vote in one. A seal
 *       is on disk, so it needs no heartbeats and outlasts the leader that it names.
 *   <dt>unseal
 *   <dd>To append a configuration in which Consul's servers are the voters again.
 * </dl>
 *
 * <h2>Phases</h2>
 *
 * <pre>
 *                    hold, fence, cut, tail
 *      STANDBY  --------------------------------&gt;  SEALING
 *   Consul writes  &lt;-----------------------------  Praetor waits
 *         ^          Consul has elected a leader      |
 *         |                                           | a majority has accepted
 *         | Consul has elected a leader               | the seal in one term
 *         |                                           v
 *     UNSEALING  &lt;-------------------------------  ACTIVE
 *   Praetor waits    hold, copy the state back     Praetor writes
 * </pre>
 *
 * Each arrow is one commit of the record. <b>The invariant: Praetor accepts writes only in {@code active}, and
 * throughout {@code active} a majority of Consul's servers is sealed.</b> {@code PhaseGate}, in the server module,
 * enforces the first half. This package enforces the second: it seals before it commits {@code active}, and commits
 * {@code unsealing} before it unseals. In {@code standby}, Praetor's servers relay requests to Consul. A Praetor server
 * that is cut off may still see an old phase, but it cannot commit a write without the rest of its cluster. A fifth
 * phase, {@code conflict}, is reached only after an operator has intervened; see "Manual recovery".
 *
 * <h2>The takeover</h2>
 *
 * <ol>
 *   <li>Run the preflight and the rehearsal, reserve a term T, and hold. This hold only spares clients errors. Safety
 *       cannot depend on it, because clients also reach Consul's servers directly.
 *   <li>Fence every server in T, and send heartbeats. Give up unless <em>all</em> accept, because the cut cannot be
 *       computed with a log missing.
 *   <li>Read where each log ends, and compute the cut. Give up unless all logs end in the same term, so that the log
 *       rule makes their indexes comparable. Also give up unless every server lists the same voters as the preflight
 *       found, so that Praetor and Consul agree on what a majority is.
 *   <li>Bring Praetor's state to exactly the cut. Normally that means replaying the tail, as the next section
 *       describes. The fallback is a <em>full copy</em>: tell the server with the longest log to apply it up to the
 *       cut, download its snapshot of that index, and restore it. Either way, the <em>copy</em> goes through Praetor's
 *       own Raft log. It replaces the data, but not the record.
 *   <li>Commit {@code sealing}, with the end of each log.
 *   <li>Send each server the seal in T.
 *   <li>Once a majority has accepted it, commit {@code active}, which ends the hold.
 * </ol>
 *
 * <p><b>Why there is one writer.</b> Suppose that a majority has accepted the seal in T. A Consul leader from a term
 * below T can then neither acknowledge a write nor remove one of those seals, because that majority rejects its
 * messages. Could a leader be elected in a term above T, before or after step 7? Take the first one. The majority that
 * voted for it shares a server with the sealed majority. If that server voted first, its term was above T, and it would
 * have rejected the seal. If it was sealed first, it would have refused to vote: only a leader above T could have
 * removed the seal, and there was none yet. Both are contradictions. So either the seal or an election reaches a
 * majority, never both.
 *
 * <p>The argument needs all those seals to have the same term. A seal from an earlier attempt does not count, because a
 * leader that was elected between the attempts may have removed it.
 *
 * <p><b>Why no write is lost.</b> A write that Consul acknowledged in a term below T is on a majority, so it is at or
 * below the cut, and in the copy. A write in a later term needs a new leader, and then the seal fails, as just shown.
 *
 * <h2>Following the log</h2>
 *
 * A full copy takes time in proportion to the state's size, so it should not be part of the pause. Consul already lists
 * every standby as a <em>non-voter</em>, which receives the log but has no part in elections or commits. During an
 * attempt, and only then, Praetor's leader accepts that log from the voters that the preflight found. The rehearsal has
 * four steps:
 *
 * <ol>
 *   <li><b>Follow.</b> Wait for the first entries from Consul's leader, and buffer them from then on.
 *   <li><b>Copy.</b> Restore a snapshot, whose index is S. This is the replica.
 *   <li><b>Prove.</b> Request a second snapshot, replay the entries from S to its index, and require equal states.
 *   <li><b>Catch up.</b> Replay entries until a round is short. The tail is then about as short as that round.
 * </ol>
 *
 * <p><b>The invariant: the replica is Consul's state at a committed index.</b> An entry is replayed only after a leader
 * has declared it committed, because a new leader may overwrite any other. After the fence no leader is left to do
 * that, so Praetor uses the log rule. All voters' logs end in one term, so the entry at the cut has that term. If the
 * buffer has an entry with that index and term, it has the same entries before it as the voters. They are on a majority
 * and in every future leader's log, so the replica stays valid even if this pause is abandoned.
 *
 * <p>Praetor translates only Consul's frequent commands. After any other, or if the buffer has missed entries, it makes
 * a new copy. If that happens in the tail, or the tail does not arrive, it first ends the pause with TimeoutNow. It
 * falls back to the full copy after five copies or three pauses, or at once if the proof fails.
 *
 * <p>The proof tests the translation on this cluster and release, but only for the commands between the two snapshots.
 * A command that is first seen later relies on the translation's own tests, and on the final check.
 *
 * <p>Following must not change how Consul behaves:
 *
 * <ul>
 *   <li>A standby never responds to {@code Status.RaftStats}, so autopilot never finds it healthy and never promotes it.
 *       It keeps entries only in memory, so it also acknowledges nothing if a configuration lists it as a voter.
 *   <li>A response repeats the request's term. An old leader gets an error, because a higher term or a rejected
 *       heartbeat would make any leader step down.
 *   <li>Consul counts even a non-voter when it verifies its leadership for a consistent read. So the standby
 *       acknowledges a request only if a majority of the voters has just confirmed the sender's term.
 * </ul>
 *
 * <h2>The final check</h2>
 *
 * Consul's log holds requests, not results, so a wrong replay after the proof would lose a write silently. Consul's
 * sealed servers still have the right state, but only until Praetor sends them its first snapshot. So after it has
 * committed {@code active}, and before that snapshot, Praetor does this:
 *
 * <ol>
 *   <li>Tell a server whose log reaches the cut to apply it up to there. The seal lies beyond the cut, and stays.
 *   <li>Save that server's snapshot of the cut on disk. If that fails, try the next such server.
 *   <li>Compare the file with Praetor's state at the commit of {@code sealing}, as the proof does. States are
 *       immutable, so the leader only keeps a reference while new writes arrive.
 * </ol>
 *
 * <p><b>The invariant: the record says {@code equal} only after that comparison.</b> The commit of {@code sealing} marks
 * the check as {@code pending}. A successor has neither the state at the cut nor the operator's token, so it records
 * {@code unchecked}, as does any failure. Snapshots to Consul then start anyway, because its servers would otherwise
 * serve ever older stale reads and accept deleted tokens.
 *
 * <p>The check detects a difference, but cannot undo it, because Praetor has accepted writes since. Checking before
 * the seal could, but the pause would again grow with the state.
 *
 * <h2>An example</h2>
 *
 * Consul has the servers A, B and C. A leads in term 7 and has acknowledged writes up to index 101. Praetor reserves
 * term 1007 and fences all three.
 *
 * <pre>
 *   index   100   101   102   103   104
 *   A        7     7     7     7   seal      each number is the term of an entry
 *   B        7     7     7   seal
 *   C        7   seal    ^
 *                       cut
 * </pre>
 *
 * The logs end at 103, 102 and 100. Two of three servers have 102, so that is the cut. The copy includes the
 * acknowledged write 101, although C lacks it. It also includes 102, and omits 103. Neither was acknowledged, and as
 * after any change of leader, their clients get an error and cannot know the outcome. Praetor then appends the seals,
 * and becomes active when two servers have accepted theirs.
 *
 * <p>Why not copy A's whole log? A server cannot undo an entry that it has applied. If the takeover then failed, B and
 * C could elect a leader that overwrites 103, and A's state would differ from theirs for good. Entry 102 is on a
 * majority, so every future leader has it.
 *
 * <p>The seals share a term but not an index, so sealed logs break the log rule. That is harmless, because the seals
 * never spread: a sealed server cannot become the leader, and a Consul leader overwrites them as conflicting entries.
 *
 * <p>Suppose instead that Praetor's leader crashes when only A is sealed. Its successor finds {@code sealing}:
 *
 * <ul>
 *   <li>If B and C have not timed out yet, it reserves 2007 and fences again. It finds the logs as recorded, except for
 *       A's seal, so the copy is still complete. It seals in 2007 and becomes active.
 *   <li>If B and C have elected B in term 1008, Consul accepts writes again, and B overwrites A's last two entries. A
 *       late seal from the crashed leader has term 1007, and is rejected. The successor sees an entry of term 1008, and
 *       returns to {@code standby}. The copy is never served.
 * </ul>
 *
 * <h2>The handback</h2>
 *
 * <ol>
 *   <li>Check that a majority responds, reserve a new term U, and rehearse.
 *   <li>Hold, and wait for the writes in flight. Praetor's state is now final.
 *   <li>Install it as a snapshot on at least a majority. The snapshot contains the seal, so Consul still cannot elect.
 *   <li>Commit {@code unsealing}, with the servers that installed it.
 *   <li>Unseal those servers, naming only them as voters, and send one of them TimeoutNow. Any other server may have an
 *       old state. It cannot win an election even if it was never sealed, because the new voters are a majority and do
 *       not vote for it.
 *   <li>When a log has an entry in a term above U, Consul has a leader. Commit {@code standby}.
 * </ol>
 *
 * <p>A server that is left out returns as a non-voter, and the response names it. Autopilot promotes it only after it
 * has stayed healthy for a while. It may also lack an entry in common with the new leader, and then one lost response
 * can stop its replication until it restarts; see {@link Handback}. So a slow server gets as much time as the pause allows.
 *
 * <p><b>Why there is one writer.</b> Praetor leaves {@code active} at step 4, before any server is unsealed. It never
 * returns from {@code unsealing} to {@code active}, because an unseal that seemed to fail may have arrived.
 *
 * <p><b>Why no write is lost.</b> If step 4 commits, Praetor has accepted no write since step 2. The leader that took
 * the snapshot was holding all writes. A successor accepts writes only if its log lacks step 4, which then never
 * commits. Every new voter has the final snapshot, so whichever wins has every write. An older snapshot that arrives
 * late has a term below U, and is rejected.
 *
 * <h2>Crashes and partitions</h2>
 *
 * Praetor cannot tell a crashed server from an unreachable one, and treats both alike. After Praetor's leader fails,
 * its successor acts on the record alone. A deposed leader that keeps running cannot commit, and its messages to Consul
 * are just late messages of its own attempt.
 *
 * <ul>
 *   <li><b>In {@code standby}</b> (takeover steps 1 to 4), the attempt has sealed nothing. It ends, the heartbeats
 *       stop, and Consul elects a leader.
 *   <li><b>In {@code sealing}</b>, any number of servers may be sealed, so Praetor can neither proceed nor give up
 *       without looking. It returns to {@code standby} if a log ends in a term above the <em>last</em> reserved one.
 *       Only an elected leader writes such an entry, so a majority has voted in that term and rejects every late seal.
 *       An entry in a lower term is no proof, because a later attempt may have sealed a majority.
 *       Without that proof, Praetor fences the servers that respond in a new term, and seals again if a majority's logs
 *       are unchanged except for seals. A write acknowledged in the meantime would be on a majority, and so in one of
 *       those logs. The same goes for a change of voters. If neither case applies, Praetor stops its heartbeats and
 *       retries. If a log has changed, it first waits long enough for Consul to elect a leader above the new term.
 *   <li><b>In {@code active}</b> (including handback steps 1 to 3), Consul stays sealed through restarts and
 *       partitions. A minority that missed the seal cannot elect a leader. A failed handback just ends the hold.
 *   <li><b>In {@code unsealing}</b>, Praetor repeats steps 5 and 6 until they succeed. It reserves no new term, and
 *       stops sending once a log has grown past the unseal, which means that Consul has had a leader.
 * </ul>
 *
 * No argument above uses a clock. Timeouts decide only when to give up or retry. The price is availability: if Consul
 * loses a majority for good in {@code sealing} or {@code unsealing}, Praetor cannot learn the outcome, and keeps
 * holding writes until the operator decides.
 *
 * <h2>Manual recovery</h2>
 *
 * An operator can remove a seal: with {@code peers.json}, by bootstrapping Consul again, or by restoring old data
 * directories. That is the only way back while Praetor is down. Consul then accepts writes although the record says
 * {@code active}, and Praetor cannot prevent it. It guarantees less: <b>it never overwrites those writes unless told
 * to, and it stops once it can see them.</b>
 *
 * <ul>
 *   <li><b>Inspection.</b> Praetor reads each live server's configuration, last entry and leader every second. A new
 *       leader does so before it accepts a write or sends a message, but waits only briefly for a server that does not
 *       respond. An unsealed server is no evidence, because a minority may have missed the seal. Evidence is an
 *       unsealed server with an emptied log, an entry in a term above the recorded one, or a claim to lead;
 *       {@link ConsulView} has the rules. A rising term is none, because candidates raise it too.
 *   <li><b>Conflict.</b> On evidence, Praetor commits the phase {@code conflict}, in which it serves only stale reads and
 *       sends nothing. It does not relay, because a stray server may have a state that is months old.
 *   <li><b>Snapshots.</b> A server can be recovered between an inspection and the arrival of a snapshot. So Praetor
 *       raises the server's term to the snapshot's first, and inspects it again. A leader that is elected after that
 *       has a higher term, and by the term rule the snapshot is rejected.
 *   <li><b>Resolution.</b> In {@code conflict}, {@code sealing} and {@code unsealing}, the operator can name the side
 *       that wins. For Consul, Praetor commits {@code standby} if a Consul server leads. For Praetor, it fences the
 *       servers that respond, overwrites them with a sealed snapshot, and commits {@code active}. That may leave a
 *       majority unsealed. If it returns and elects a leader, the inspection finds a new conflict.
 * </ul>
 *
 * Recovering Praetor's own cluster from a minority can roll the record back. If {@code active} returns after a
 * handback, the inspection finds Consul's leader. If {@code sealing} returns, it needs a resolution once Consul's
 * servers have installed a snapshot. If {@code standby} returns, Consul is sealed and needs {@code peers.json}.
 *
 * <h2>Assumptions</h2>
 *
 * <ul>
 *   <li>Consul's Raft library follows the rules above. The preflight rejects releases before 1.15, and warns about
 *       those after 1.22.
 *   <li>The two guarantees need servers that keep their disks, and an operator who neither removes a seal nor forces a
 *       resolution. Otherwise only those of "Manual recovery" hold.
 *   <li>The inspection sees only servers in the LAN pool. A cluster that was bootstrapped again, or restored from
 *       before the takeover, may show no evidence while it has no leader. Its term also starts below Praetor's, so a
 *       snapshot that is already on its way can overwrite it.
 *   <li>Only one Praetor cluster takes over. The preflight fails if Praetor's servers form separate clusters.
 *   <li>Consul's own elections, which raise its term by one each, do not land on a term that Praetor reserves. The gap
 *       of 1,000 is there for this.
 * </ul>
 *
 * Stale reads, which any server answers from its own state, are outside the guarantees: a sealed server lags behind.
 *
 * <h2>Alternatives that fail</h2>
 *
 * <ul>
 *   <li><b>Save a snapshot, then stop Consul.</b> Writes that Consul acknowledges in between are lost.
 *   <li><b>Only hold, or rate-limit Consul's writes.</b> Clients bypass the hold, and Consul's leader writes by itself,
 *       for example when a session expires.
 *   <li><b>Fence without sealing.</b> A partition stops the heartbeats, Consul elects a leader, and there are two
 *       writers.
 *   <li><b>Seal without committing {@code sealing} first.</b> After a crash, the successor would find {@code standby}
 *       and relay to a Consul that can never elect a leader.
 *   <li><b>Use {@code consul leave} as the fence.</b> It cannot be undone if the copy fails, and the last server
 *       accepts writes again when it restarts.
 *   <li><b>Follow Consul's log without a fence and a seal.</b> A non-voter cannot know that it has the last write, and
 *       cannot stop the next one.
 *   <li><b>Translate every command.</b> Consul has dozens, which change between releases. A rare one would be wrong
 *       without anyone noticing, whereas a new snapshot is always right.
 *   <li><b>Become a voter, to be sure of having the tail.</b> Consul would then depend on Praetor for its quorum before
 *       anything has been proven.
 * </ul>
 *
 * <h2>The code</h2>
 *
 * {@link Migration} is the entry point. {@link Takeover} runs takeover steps 1 to 5, with {@link LogMethod} for the
 * replica, and {@link Sealing} the rest. {@link FinalCheck} follows them.
 * {@link Handback} runs handback steps 1 to 4 and {@link Unsealing} the rest. While Praetor is active,
 * {@link FollowerSync} sends the sealed servers snapshots for their stale reads, and {@link ConsulWatch} inspects them.
 * {@link Resolution} carries out the operator's decision. {@link MigrationStore} commits the record.
 *
 * <p>The package has no I/O, threads or clock: it receives the time in milliseconds, and requests {@link Effects}. That
 * lets {@code MigrationSimulationTest} run it against a model of Consul's Raft library with a fault at every step, and
 * check both guarantees on every acknowledged write. {@code RecoveryTest} adds the operator to that model.
 */
@NullMarked
package dev.praetor.migration.plan;

import org.jspecify.annotations.NullMarked;

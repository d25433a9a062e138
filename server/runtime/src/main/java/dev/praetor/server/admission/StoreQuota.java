package dev.praetor.server.admission;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Submission;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.cluster.CapacityTag;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckBuilder;
import dev.praetor.model.catalog.RegisterRequest;
import dev.praetor.model.catalog.RegisterRequestBuilder;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.RestoreRequest;
import dev.praetor.model.session.SessionRequest;
import dev.praetor.model.txn.TxnCheckOp;
import dev.praetor.model.txn.TxnOp;
import dev.praetor.model.txn.TxnRequest;
import dev.praetor.server.members.ServerMember;
import dev.praetor.state.Staging;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.catalog.CatalogLimits;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.command.Command;
import dev.praetor.state.receipt.Receipts;
import dev.praetor.state.schema.Schema;
import dev.praetor.state.table.HeapSize;
import dev.praetor.state.table.TableVersion;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Rejects a command before it enters the log if it would grow the state beyond the quota, counting the commands in
 * flight. Measuring a command means trying it on a private copy of the state, so that happens only if a rough bound
 * does not show that it fits.
 *
 * <p>The quota follows from the smallest capacity among this server and the voters, because each of them must hold the
 * whole state. Capacities travel in gossip, so a new leader knows them at once, including those of failed voters.
 *
 * <p>A full store must not break the cluster, so some commands may exceed the quota by their {@link QuotaReserve}.
 * Thread-safe.
 */
public final class StoreQuota {

    /** The outcome of a dry run that nothing has rejected. */
    static final Submission WOULD_FIT = new Submission.NotAccepted("dry run");

    private static final long REFRESH_NANOS = Duration.ofSeconds(1).toNanos();

    /** The default heaps of equal machines differ slightly, and a restore leaves an eighth of the heap free. */
    private static final int SIMILAR_DIVISOR = 32;

    /** Rough bounds may claim only this part of the free space, so that they do not crowd out writes that fit. */
    private static final int ROUGH_DIVISOR = 8;

    /** The characters of check output that are stored once the reserve is used up. */
    private static final int SHORT_OUTPUT = 128;

    /** The growth that a health update with short output is always allowed. */
    private static final int SHORT_UPDATE_BYTES = 2_048;

    private static final int MARKER_COPIES = 2;

    private final Consensus raft;
    private final Schema schema;
    private final Pool lan;
    private final String nodeName;
    private final Clock clock;
    private final CandidateSessions candidates = new CandidateSessions();
    private volatile @Nullable Smallest cached;

    /** The growth of the commands in flight, in bytes. */
    @GuardedBy("this")
    private long inFlight;

    private record Smallest(long capacity, String server, long foundNanos) {}

    /** @param raft receives the commands that fit */
    public StoreQuota(Consensus raft, Schema schema, Pool lan, String nodeName, Clock clock) {
        this.raft = raft;
        this.schema = schema;
        this.lan = lan;
        this.nodeName = nodeName;
        this.clock = clock;
    }

    public StoreUsage usage() {
        long now = clock.nanoTime();
        Smallest smallest = cached;
        if (smallest == null || now - smallest.foundNanos() >= REFRESH_NANOS) {
            smallest = findSmallest(now);
            cached = smallest;
        }
        return new StoreUsage(Receipts.bytesWithout(raft.snapshot()), smallest.capacity(), smallest.server());
    }

    /**
     * Proposes a command if it fits.
     *
     * @param byLeader whether a leader task sent the command, and not a client
     */
    Reply<Submission> admit(Command command, long expectedTerm, boolean byLeader) {
        if (QuotaExemptions.covers(command, byLeader)) {
            return raft.apply(command, expectedTerm);
        }
        StoreUsage usage = usage();
        if (command.request() instanceof RestoreRequest step) {
            return fits(step, usage) ? raft.apply(command, expectedTerm) : reject(usage, "the snapshot");
        }
        long bound = Growth.roughBound(command, raft.snapshot());
        if (claim(bound, usage.quota(), ROUGH_DIVISOR)) {
            return applyClaimed(command, expectedTerm, bound);
        }
        Growth growth = Growth.measure(schema, command, raft.snapshot());
        if (growth.bytes() <= 0 || growth.kind() == Growth.Kind.IMPORTED_HEALTH) {
            return raft.apply(command, expectedTerm);
        }
        QuotaReserve reserve = QuotaReserve.of(command, growth, byLeader, raft.snapshot());
        if (claim(growth, usage, reserve) || claimForCandidate(command, growth, usage)) {
            return applyClaimed(command, expectedTerm, growth.bytes());
        }
        Command shortened = growth.kind() == Growth.Kind.HEALTH ? withShortOutput(command) : null;
        return shortened == null ? reject(usage, "this write") : raft.apply(shortened, expectedTerm);
    }

    /** Like {@link #admit} for a client's command that writes keys, but returns {@link #WOULD_FIT} instead of proposing. */
    Reply<Submission> dryRun(Command command) {
        StoreUsage usage = usage();
        Growth growth = Growth.measure(schema, command, raft.snapshot());
        long reserve = QuotaReserve.of(command, growth, false, raft.snapshot()).bytes(usage.quota());
        boolean fits = QuotaExemptions.covers(command, false)
                || growth.bytes() <= Math.max(0, usage.quota() + reserve - usage.bytes());
        return fits ? Reply.of(WOULD_FIT) : reject(usage, "this write");
    }

    /**
     * A restore builds the new state beside the old one. A small snapshot always fits, because it may be the way out of
     * a full store.
     */
    private boolean fits(RestoreRequest step, StoreUsage usage) {
        Staging staging = raft.snapshot().staging();
        if (staging == null || !staging.id().equals(step.id()) || step.op().equals(RestoreRequest.ABORT)) {
            return true;
        }
        // A restore checks this server's free heap itself. That check covers the other voters only if they are alike.
        long room = votersRestoreAlike() ? Long.MAX_VALUE : usage.quota() + usage.quota() / 2 - usage.bytes();
        // A snapshot of a full store includes what was written to the reserve.
        long reserve = QuotaReserve.FAILOVER.bytes(usage.quota());
        return TableVersion.heapBytes(staging.tables()) <= Math.clamp(room, reserve, usage.quota() + reserve);
    }

    private boolean claimForCandidate(Command command, Growth growth, StoreUsage usage) {
        return command.request() instanceof SessionRequest write
                && growth.bytes() <= QuotaReserve.MAX_BYTES
                && candidates.admit(
                        write.session(),
                        raft.snapshot(),
                        clock.nanoTime(),
                        () -> claim(growth, usage, QuotaReserve.CANDIDATE));
    }

    private boolean claim(Growth growth, StoreUsage usage, QuotaReserve reserve) {
        return claim(growth.bytes(), usage.quota() + reserve.bytes(usage.quota()), 1);
    }

    /** Reads the state under the lock, so that a command is always counted as in flight or as applied. */
    private synchronized boolean claim(long bytes, long limit, int divisor) {
        boolean fits = inFlight + bytes <= (limit - Receipts.bytesWithout(raft.snapshot())) / divisor;
        if (fits) {
            inFlight += bytes;
        }
        return fits;
    }

    private synchronized void release(long bytes) {
        inFlight -= bytes;
    }

    private Reply<Submission> applyClaimed(Command command, long expectedTerm, long bytes) {
        PendingReply<Submission> reply = new PendingReply<>();
        Reply.defer(() -> raft.apply(command, expectedTerm)).whenDone(outcome -> {
            release(bytes);
            reply.complete(outcome);
        });
        return reply;
    }

    /**
     * Truncates the check outputs, because a failing instance must leave service discovery even if its output does not
     * fit. Returns null if the command is still too large.
     */
    private @Nullable Command withShortOutput(Command command) {
        Record request = command.request();
        long allowed = 0;
        if (request instanceof RegisterRequest register) {
            List<HealthCheck> checks = CatalogLimits.requestChecks(register);
            checks.replaceAll(StoreQuota::shorten);
            request = RegisterRequestBuilder.from(register)
                    .check(null)
                    .checks(checks)
                    .build();
            allowed = checks.stream().mapToLong(this::allowance).sum();
        } else if (request instanceof TxnRequest transaction && transaction.ops() != null) {
            List<TxnOp> operations =
                    transaction.ops().stream().map(StoreQuota::shorten).toList();
            request = new TxnRequest(transaction.datacenter(), operations, transaction.writeRequest());
            allowed = (long) operations.size() * SHORT_UPDATE_BYTES;
        }
        Command shortened = new Command(command.type(), request, command.stamp());
        return Growth.measure(schema, shortened, raft.snapshot()).bytes() <= allowed ? shortened : null;
    }

    /** A new marker repeats the ID, name and tags of its subject, in its row and in the keys of its indexes. */
    private long allowance(HealthCheck check) {
        StateSnapshot state = raft.snapshot();
        Record subject = Markers.subjectOf(check, state);
        return subject == null || CatalogReads.check(state, check.node(), check.checkId()) != null
                ? SHORT_UPDATE_BYTES
                : SHORT_UPDATE_BYTES + MARKER_COPIES * HeapSize.of(subject);
    }

    private static TxnOp shorten(TxnOp operation) {
        TxnCheckOp write = operation.check();
        return write == null
                ? operation
                : new TxnOp(
                        operation.kv(),
                        operation.node(),
                        operation.service(),
                        new TxnCheckOp(write.verb(), shorten(write.check())),
                        operation.session());
    }

    /** The notes of a drain are its reason. */
    private static HealthCheck shorten(HealthCheck check) {
        return HealthCheckBuilder.from(check)
                .output(shorten(check.output()))
                .notes(check.isMaintenance() ? shorten(check.notes()) : check.notes())
                .build();
    }

    private static String shorten(String text) {
        return text.codePointCount(0, text.length()) <= SHORT_OUTPUT
                ? text
                : text.substring(0, text.offsetByCodePoints(0, SHORT_OUTPUT))
                        + "... (truncated: the state store is full)";
    }

    private static Reply<Submission> reject(StoreUsage usage, String subject) {
        return Reply.of(new Submission.NotAccepted(ErrorCode.STORE_FULL, usage.error(subject)));
    }

    /**
     * Whether a restore that fits in this server's heap also fits on the other voters. It may not on a smaller one, or
     * on one that reports no capacity.
     */
    boolean votersRestoreAlike() {
        long similar = CapacityTag.LOCAL - CapacityTag.LOCAL / SIMILAR_DIVISOR;
        return lan.members().stream()
                .filter(member -> ServerMember.ofPeer(member) != null
                        && !member.name().equals(nodeName)
                        && isVoter(member.tag("id")))
                .mapToLong(CapacityTag::of)
                .allMatch(capacity -> capacity >= similar && capacity != Long.MAX_VALUE);
    }

    private Smallest findSmallest(long now) {
        Smallest smallest = new Smallest(CapacityTag.LOCAL, nodeName, now);
        for (Member member : lan.members()) {
            long capacity = CapacityTag.of(member);
            if (capacity < smallest.capacity() && isVoter(member.tag("id"))) {
                smallest = new Smallest(capacity, member.name(), now);
            }
        }
        return smallest;
    }

    private boolean isVoter(String id) {
        return raft.members().stream()
                .anyMatch(peer -> peer.voter() && peer.id().equals(id));
    }
}

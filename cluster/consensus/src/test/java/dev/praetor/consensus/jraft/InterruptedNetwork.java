package dev.praetor.consensus.jraft;

import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import dev.praetor.consensus.jraft.Interruption.Entry;
import dev.praetor.consensus.jraft.Interruption.Fault;
import dev.praetor.consensus.jraft.rpc.RaftMessage;
import dev.praetor.consensus.jraft.rpc.RaftTransport;
import dev.praetor.consensus.jraft.rpc.RaftTransport.ResponseCallback;
import dev.praetor.model.recovery.RaftPosition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Stops a membership change at one entry, and then injects the fault. Until the fault, only {@code a} can campaign, and
 * the absent servers hear nothing once the change has begun. A node ID starts with the server's letter. Thread-safe.
 */
final class InterruptedNetwork implements DurableCluster.Carrier {
    private enum Phase {
        SETUP,
        CHANGE,
        FAULT,
        HEALED
    }

    private final Interruption plan;
    private final RaftTransport transport;

    // Guarded by this.
    private final List<Runnable> held = new ArrayList<>();
    private Phase phase = Phase.SETUP;
    private @Nullable RaftPosition beforeLastStep;
    private long stopIndex = Long.MAX_VALUE;

    InterruptedNetwork(Interruption plan, RaftTransport transport) {
        this.plan = plan;
        this.transport = transport;
    }

    synchronized void beginChange() {
        phase = Phase.CHANGE;
    }

    /** From now on, the leader gets no acknowledgment for the plan's entry. */
    synchronized void beginLastStep(RaftPosition leader) {
        beforeLastStep = leader;
    }

    synchronized void beginFault() {
        phase = Phase.FAULT;
    }

    synchronized void heal() {
        phase = Phase.HEALED;
        held.forEach(Runnable::run);
        held.clear();
    }

    @Override
    public synchronized void send(
            String from, String to, RaftMessage kind, byte[] request, Duration timeout, ResponseCallback response) {
        Runnable deliver = () -> transport.send(from, to, kind, request, timeout, response);
        if (phase == Phase.FAULT && isHit(from, to)) {
            if (plan.fault() == Fault.FREEZE) {
                held.add(() -> Thread.startVirtualThread(deliver));
            } else {
                fail(response);
            }
        } else if (phase == Phase.FAULT || phase == Phase.HEALED) {
            deliver.run();
        } else if ((kind == RaftMessage.VOTE && !isIn("a", from))
                || (phase == Phase.CHANGE && isIn(plan.absent(), to))) {
            fail(response);
        } else if (kind == RaftMessage.APPEND && reachesStop(DurableCluster.parseAppend(request))) {
            if (isIn(plan.stored(), to)) {
                transport.send(from, to, kind, request, timeout, new IgnoredResponse());
            }
            fail(response);
        } else {
            deliver.run();
        }
    }

    private boolean isHit(String from, String to) {
        boolean sender = isIn(plan.victims(), from);
        boolean receiver = isIn(plan.victims(), to);
        return plan.fault() == Fault.CUT ? sender != receiver : sender || receiver;
    }

    private boolean reachesStop(AppendEntriesRequest append) {
        long index = append.getPrevLogIndex();
        for (EntryMeta entry : append.getEntriesList()) {
            index++;
            if (isPlannedEntry(index, entry)) {
                stopIndex = Math.min(stopIndex, index);
            }
        }
        return append.getEntriesCount() > 0 && index >= stopIndex;
    }

    /** If a loaded machine causes an election, the leader appends the previous configuration again. */
    private boolean isPlannedEntry(long index, EntryMeta entry) {
        RaftPosition before = beforeLastStep;
        return before != null
                && index > before.lastIndex()
                && entry.getPeersCount() > 0
                && (entry.getOldPeersCount() > 0) == (plan.entry() == Entry.JOINT)
                && (entry.getPeersCount() != before.voters().size()
                        || entry.getLearnersCount() != before.nonVoters().size());
    }

    private static boolean isIn(String servers, String id) {
        return servers.indexOf(id.charAt(0)) >= 0;
    }

    private static void fail(ResponseCallback response) {
        CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS, Thread::startVirtualThread)
                .execute(() -> response.failed("lost", false));
    }

    private static final class IgnoredResponse implements ResponseCallback {
        @Override
        public void received(byte[] response) {}

        @Override
        public void failed(String reason, boolean timedOut) {}
    }
}

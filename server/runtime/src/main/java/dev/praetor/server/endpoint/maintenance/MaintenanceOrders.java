package dev.praetor.server.endpoint.maintenance;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Timers;
import dev.praetor.model.catalog.MaintenanceOrder;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.maintenance.MaintenanceUpdate;
import dev.praetor.protocol.RpcException;
import dev.praetor.rpc.NotLeaderException;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.state.table.Names;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The leader's maintenance orders. Thread-safe; the lock is never held during callbacks. */
public final class MaintenanceOrders implements LeaderTask {

    static final Duration CLAIM_TIMEOUT = Duration.ofSeconds(15);
    static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(10);
    static final int MAX_PER_NODE = 64;
    private static final int MAX_ORDERS = 1024;

    /** An event can be lost, and the sync that it prompts can fail. */
    private static final Duration PROMPT_INTERVAL = Duration.ofSeconds(3);

    /** How an order ended. */
    enum Result {
        EXPIRED,
        DECLINED,
        NOT_PASSED,
        /** The agent has claimed an order without testing its condition. */
        UNSUPPORTED,
        /** Declined after the claim, so the catalog may have shown the change for a moment. */
        ABANDONED,
        SAVED,
        UNSAVED,
        UNCONFIRMED
    }

    private enum Stage {
        WAITING,
        CLAIMED
    }

    private record Entry(
            String node, MaintenanceOrder order, Supplier<Reply<?>> write, PendingReply<Result> reply, Stage stage) {}

    private final Timers timers;

    /** By order ID, oldest first. */
    @GuardedBy("this")
    private final Map<String, Entry> entries = new LinkedHashMap<>();

    @GuardedBy("this")
    private boolean leading;

    public MaintenanceOrders(Timers timers) {
        this.timers = timers;
    }

    /** Returns the orders that a node's agent can claim, oldest first. */
    public List<MaintenanceOrder> waitingFor(String node) {
        return entriesOf(node).stream()
                .filter(entry -> entry.stage() == Stage.WAITING)
                .map(Entry::order)
                .toList();
    }

    /**
     * Offers an order to a node's agent. Canceling the reply withdraws an order that still waits.
     *
     * @param prompt asks the agent to sync; runs repeatedly until the order ends
     * @param write changes the catalog when the agent claims the order; its failure fails the reply
     */
    Reply<Result> offer(String node, MaintenanceOrder order, Runnable prompt, Supplier<Reply<?>> write) {
        String id = order.id();
        Runnable expire = () -> end(id, Stage.WAITING, Result.EXPIRED);
        PendingReply<Result> reply = new PendingReply<>(expire);
        synchronized (this) {
            if (!leading) {
                throw notLeader();
            }
            if (entries.size() >= MAX_ORDERS || entriesOf(node).size() >= MAX_PER_NODE) {
                throw new RpcException(
                        ErrorCode.LEADER_RATE_LIMITED,
                        "rate limit exceeded for operation that can only be performed by the leader: too many"
                                + " maintenance requests are waiting, try again later");
            }
            entries.put(id, new Entry(node, order, write, reply, Stage.WAITING));
        }
        timers.schedule(CLAIM_TIMEOUT, expire);
        repeatPrompt(node, id, prompt);
        prompt.run();
        return reply;
    }

    /** A prompt is a cluster-wide event that names only the node, so only the node's first order repeats it. */
    private void repeatPrompt(String node, String id, Runnable prompt) {
        timers.schedule(PROMPT_INTERVAL, () -> {
            int position = entriesOf(node).stream()
                    .map(entry -> entry.order().id())
                    .toList()
                    .indexOf(id);
            if (position >= 0) {
                repeatPrompt(node, id, prompt);
            }
            if (position == 0) {
                prompt.run();
            }
        });
    }

    /** Takes an agent's step, and returns whether the order allowed it. The caller must have authorized the node. */
    Reply<Boolean> update(MaintenanceUpdate update) {
        String id = update.orderId();
        Entry entry = find(id);
        if (entry == null || !Names.same(entry.node(), update.node())) {
            return Reply.of(false);
        }
        return switch (update.step()) {
            case MaintenanceUpdate.CLAIM ->
                entry.order().passedWithin() == null ? claim(id) : deny(id, Result.UNSUPPORTED);
            case MaintenanceUpdate.CLAIM_PASSED -> claim(id);
            case MaintenanceUpdate.NOT_PASSED -> deny(id, Result.NOT_PASSED);
            case MaintenanceUpdate.DECLINE ->
                Reply.of(end(id, Stage.WAITING, Result.DECLINED) || end(id, Stage.CLAIMED, Result.ABANDONED));
            case MaintenanceUpdate.SAVED -> Reply.of(end(id, Stage.CLAIMED, Result.SAVED));
            case MaintenanceUpdate.UNSAVED -> Reply.of(end(id, Stage.CLAIMED, Result.UNSAVED));
            default -> Reply.of(false);
        };
    }

    private Reply<Boolean> deny(String id, Result result) {
        end(id, Stage.WAITING, result);
        return Reply.of(false);
    }

    private Reply<Boolean> claim(String id) {
        Entry entry;
        synchronized (this) {
            entry = take(id, Stage.WAITING);
            if (entry == null) {
                return Reply.of(false);
            }
            entries.put(id, new Entry(entry.node(), entry.order(), entry.write(), entry.reply(), Stage.CLAIMED));
        }
        timers.schedule(CONFIRM_TIMEOUT, () -> end(id, Stage.CLAIMED, Result.UNCONFIRMED));
        return Reply.defer(() -> entry.write().get().map(_ -> true)).otherwise(cause -> {
            fail(id, Stage.CLAIMED, cause);
            return Reply.of(false);
        });
    }

    private boolean end(String id, Stage expected, Result result) {
        Entry entry = take(id, expected);
        if (entry != null) {
            entry.reply().succeed(result);
        }
        return entry != null;
    }

    private void fail(String id, Stage expected, Throwable cause) {
        Entry entry = take(id, expected);
        if (entry != null) {
            entry.reply().fail(cause);
        }
    }

    private static NotLeaderException notLeader() {
        return new NotLeaderException("node is not the leader");
    }

    private synchronized List<Entry> entriesOf(String node) {
        return entries.values().stream()
                .filter(entry -> Names.same(entry.node(), node))
                .toList();
    }

    private synchronized @Nullable Entry find(String id) {
        return entries.get(id);
    }

    private synchronized @Nullable Entry take(String id, Stage expected) {
        Entry entry = entries.get(id);
        return entry != null && entry.stage() == expected ? entries.remove(id) : null;
    }

    @Override
    public synchronized void start(long term) {
        leading = true;
    }

    /** A waiting order has had no effect, so its request can go to the next leader. Claimed orders time out. */
    @Override
    public void stop() {
        List<String> ids;
        synchronized (this) {
            leading = false;
            ids = List.copyOf(entries.keySet());
        }
        ids.forEach(id -> fail(id, Stage.WAITING, notLeader()));
    }
}

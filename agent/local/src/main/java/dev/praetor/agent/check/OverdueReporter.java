package dev.praetor.agent.check;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.local.NodeIdentity;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.time.Timers;
import dev.praetor.model.catalog.OverdueProbes;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.CatalogMethods;
import dev.praetor.protocol.Router;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the leader which probes are overdue, and repeats that for as long as any is. The leader forgets what is not
 * repeated, so a lost call needs no retry. One call is in flight at a time, to keep the reports in order. Thread-safe.
 */
final class OverdueReporter {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    /** Consul's servers lack the method, and an agent without a token lacks the permission. Both log each call. */
    private static final Duration PAUSE_AFTER_REJECTION = Duration.ofMinutes(1);

    private final NodeIdentity node;
    private final Router router;
    private final Supplier<String> token;
    private final Timers timers;
    private final Executor executor;

    @GuardedBy("this")
    private final Set<String> overdue = new HashSet<>();

    @GuardedBy("this")
    private final Set<String> recovered = new HashSet<>();

    @GuardedBy("this")
    private Timers.Timeout repetition = () -> {};

    @GuardedBy("this")
    private boolean sending;

    @GuardedBy("this")
    private boolean changed;

    /** @param token the agent token */
    OverdueReporter(NodeIdentity node, Router router, Supplier<String> token, Timers timers, Executor executor) {
        this.node = node;
        this.router = router;
        this.token = token;
        this.timers = timers;
        this.executor = executor;
    }

    synchronized void overdue(String checkId) {
        overdue.add(checkId);
        recovered.remove(checkId);
        send();
    }

    /** A failure is not reported, so that the instance stays suspect until the catalog has its status. */
    synchronized void ended(String checkId, boolean succeeded) {
        overdue.remove(checkId);
        if (succeeded) {
            recovered.add(checkId);
            send();
        }
    }

    private synchronized void send() {
        changed = sending;
        if (sending || (overdue.isEmpty() && recovered.isEmpty())) {
            return;
        }
        sending = true;
        repetition.cancel();
        OverdueProbes report = new OverdueProbes(
                node.datacenter(),
                node.name(),
                List.copyOf(overdue),
                List.copyOf(recovered),
                new WriteRequest(token.get()));
        recovered.clear();
        executor.execute(
                () -> router.call(CatalogMethods.OVERDUE, report, Caller.SELF).whenDone(this::sent));
    }

    private void sent(Outcome<?> outcome) {
        if (outcome instanceof Outcome.Failure<?>(Throwable cause)) {
            LOG.atDebug().addKeyValue("error", cause.getMessage()).log("failed to report overdue probes");
            ErrorCode code = ErrorCode.of(cause);
            if (code == ErrorCode.UNKNOWN_METHOD || code.isDenial()) {
                timers.schedule(PAUSE_AFTER_REJECTION, this::resume);
                return;
            }
        }
        resume();
    }

    private synchronized void resume() {
        sending = false;
        if (changed) {
            send();
        } else if (!overdue.isEmpty()) {
            repetition = timers.schedule(OverdueProbes.PERIOD, this::send);
        }
    }
}

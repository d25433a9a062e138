package dev.praetor.rpc.delivery;

import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.model.request.Ticket;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.Nothing;
import dev.praetor.protocol.Router;
import dev.praetor.protocol.StatusMethods;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A client agent's bases for tickets. A busy agent takes them from its writes, and an idle one pings a server first.
 * The lack of a base is remembered just as briefly, because a new cluster enables receipts soon after its first election.
 * The clock decides only whether a base is worth using. Thread-safe; racing writes may each send a ping.
 */
public final class PingedBases implements TicketRouter.Bases {

    /** Receipts last longer than this unless the cluster applies thousands of writes per second. */
    private static final Duration MAX_AGE = Duration.ofSeconds(2);

    private record Known(long base, long untilNanos) {}

    private final Router servers;
    private final BooleanSupplier serversAreConsul;
    private final Clock clock;
    private volatile @Nullable Known known;

    public PingedBases(Router servers, BooleanSupplier serversAreConsul, Clock clock) {
        this.servers = servers;
        this.serversAreConsul = serversAreConsul;
        this.clock = clock;
    }

    @Override
    public Reply<Long> recent() {
        Known last = known;
        if (last != null && clock.nanoTime() - last.untilNanos() < 0) {
            return Reply.of(last.base());
        }
        if (serversAreConsul.getAsBoolean()) {
            return Reply.of(0L);
        }
        return servers.call(StatusMethods.PING, Nothing.INSTANCE, Caller.SELF.with(Ticket.BASE_REQUEST))
                .map(response -> {
                    reached(response.writeIndex());
                    return response.writeIndex();
                });
    }

    @Override
    public void reached(long index) {
        known = new Known(index, clock.nanoTime() + MAX_AGE.toNanos());
    }

    @Override
    public void rejected() {
        known = null;
    }
}

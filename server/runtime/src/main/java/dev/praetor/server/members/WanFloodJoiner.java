package dev.praetor.server.members;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.go.GoAddress;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.task.Tasks;
import dev.praetor.base.time.Timers;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.Pool;
import dev.praetor.gossip.PoolHub;
import dev.praetor.gossip.PoolListener;
import dev.praetor.gossip.UserEvent;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.gossip.cluster.PraetorTag;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Joins this datacenter's servers to the WAN pool, so that once one server has joined the others follow (flood join;
 * wire-gossip.md section 10). Checks for missing servers every minute and whenever a server joins the LAN pool. Skips
 * non-Praetor servers, except during a migration: Consul flood-joins a server only when it joins the LAN pool and once
 * a minute, and a standby advertises itself later than it joins.
 *
 * <p>Thread-safe. The lock is not held while calling other code.
 */
public final class WanFloodJoiner implements PoolListener, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    private final String datacenter;
    private final Pool lan;
    private final PoolHub lanEvents;
    private final Pool wan;
    private final Timers timers;
    private final boolean besideConsul;

    @GuardedBy("this")
    private boolean closed;

    @GuardedBy("this")
    private Timers.@Nullable Timeout next;

    public WanFloodJoiner(
            String datacenter, Pool lan, PoolHub lanEvents, Pool wan, Timers timers, boolean besideConsul) {
        this.besideConsul = besideConsul;
        this.datacenter = datacenter;
        this.lan = lan;
        this.lanEvents = lanEvents;
        this.wan = wan;
        this.timers = timers;
    }

    /** Starts the checks. Call only once. */
    public void start() {
        lanEvents.add(this);
        joinAndReschedule();
    }

    private void joinAndReschedule() {
        Tasks.run("wan_join", this::joinMissing);
        synchronized (this) {
            if (!closed) {
                next = timers.schedule(INTERVAL, this::joinAndReschedule);
            }
        }
    }

    private void joinMissing() {
        if (isClosed()) {
            return;
        }
        for (String address : missing(datacenter, lan.members(), wan.members(), besideConsul)) {
            wan.join(List.of(address), true).whenDone(outcome -> {
                if (outcome instanceof Outcome.Failure<Integer>(Throwable cause)) {
                    LOG.atDebug()
                            .addKeyValue("server", address)
                            .addKeyValue("error", cause.getMessage())
                            .log("Failed to flood-join server at address");
                }
            });
        }
    }

    /**
     * Finds the servers that are missing from the WAN pool. Pure.
     *
     * @param datacenter the local datacenter
     * @param lan the members of the LAN pool
     * @param wan the members of the WAN pool
     * @return addresses for {@link dev.praetor.gossip.Pool#join}, each as {@code node.dc/ip:port}
     */
    static List<String> missing(String datacenter, List<Member> lan, List<Member> wan, boolean besideConsul) {
        Set<String> known = new HashSet<>();
        for (Member member : wan) {
            ServerMember server = ServerMember.of(member);
            if (server != null && server.datacenter().equals(datacenter)) {
                known.add(server.name());
            }
        }
        List<String> missing = new ArrayList<>();
        for (Member member : lan) {
            ServerMember server = ServerMember.of(member);
            if (server == null
                    || server.status() != MemberStatus.ALIVE
                    || !server.datacenter().equals(datacenter)
                    || !(besideConsul || PraetorTag.isSet(member))
                    || known.contains(server.name())
                    || server.wanJoinPort() <= 0) {
                continue;
            }
            missing.add(member.name() + "." + datacenter + "/"
                    + GoAddress.text(new InetSocketAddress(server.address().getAddress(), server.wanJoinPort())));
        }
        return missing;
    }

    @Override
    public void member(MemberEvent event) {
        boolean joined = event.kind() == MemberEvent.Kind.JOINED || event.kind() == MemberEvent.Kind.UPDATED;
        if (joined && event.member().tag("role").equals(Pools.SERVER_ROLE)) {
            joinMissing();
        }
    }

    @Override
    public void event(UserEvent event) {}

    private synchronized boolean isClosed() {
        return closed;
    }

    /** Stops the checks. Idempotent. */
    @Override
    public synchronized void close() {
        closed = true;
        if (next != null) {
            next.cancel();
        }
    }
}

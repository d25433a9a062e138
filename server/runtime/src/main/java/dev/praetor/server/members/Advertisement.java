package dev.praetor.server.members;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.base.time.Clock;
import dev.praetor.gossip.Member;
import dev.praetor.gossip.MemberEvent;
import dev.praetor.gossip.MemberStatus;
import dev.praetor.gossip.PoolListener;
import dev.praetor.gossip.UserEvent;
import dev.praetor.gossip.cluster.EstablishedTag;
import dev.praetor.gossip.cluster.Pools;
import dev.praetor.gossip.cluster.PraetorTag;
import dev.praetor.gossip.cluster.RaftClusters;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether this server advertises itself in gossip as a Consul server. It must not do so while a real Consul
 * server is in the same datacenter: Consul's leader would add it as a peer although their Raft messages are
 * incompatible, and clients would send RPCs to it.
 *
 * <p>A server that is about to join others starts with a reserved role that Consul does not know. If the first join
 * finds no foreign server, it switches to the server role. If a foreign server joins later, it returns to the reserved
 * role until the last foreign server has left. This does not work in the WAN pool, where Consul ignores updates from
 * non-servers and would keep showing the old entry, so there the server leaves and rejoins later.
 *
 * <p>That protects a running Consul from a new Praetor. It must not let one retired Consul server hide a running
 * Praetor from its agents, so an <em>established</em> cluster ignores foreign servers. A cluster is established if it
 * has taken over from Consul, or if it had been serving client agents before the foreign server appeared. Its servers
 * then set the {@link EstablishedTag}, from which new and restarted servers learn it.
 *
 * <p>Thread-safe, because each pool calls this from its own thread.
 */
public final class Advertisement implements PoolListener {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server");

    /** A role that Consul treats as neither server nor client, so its leader skips the member. */
    private static final String RESERVED_ROLE = "praetor-reserved";

    /** When two pools merge, a server may learn of Consul's client agents a little before Consul's servers. */
    private static final Duration ESTABLISHED_AFTER = Duration.ofSeconds(30);

    /** The pools in which the server advertises itself. Called with the lock held; must not block. */
    public interface PoolControl {

        /** Returns the current members of both pools. */
        List<Member> members();

        /** Sets the server's tags in the LAN pool. */
        void setLanTags(Map<String, String> tags);

        /** Joins or leaves the WAN pool. */
        void setWanPresence(boolean present);
    }

    private final String datacenter;
    private final PoolControl pools;
    private final boolean besideConsul;
    private final Clock clock;

    @GuardedBy("this")
    private Map<String, String> tags;

    @GuardedBy("this")
    private boolean advertised;

    @GuardedBy("this")
    private boolean joinAttempted;

    @GuardedBy("this")
    private boolean noForeignServers = true;

    @GuardedBy("this")
    private boolean hidden;

    /** When the first client agent joined while no foreign server was present. */
    @GuardedBy("this")
    private OptionalLong servingSince = OptionalLong.empty();

    @GuardedBy("this")
    private boolean approved;

    private final CompletableFuture<Void> firstAdvertised = new CompletableFuture<>();

    /**
     * Does not update the pools yet.
     *
     * @param tags the LAN tags to use while advertising as a server
     * @param willJoin whether the server is about to join others, and so starts with the reserved role
     */
    public Advertisement(
            String datacenter, Map<String, String> tags, PoolControl pools, boolean willJoin, Clock clock) {
        this(datacenter, tags, pools, willJoin, clock, false);
    }

    /**
     * Creates the advertisement of a server that migrates from Consul. If its first join finds a live Consul server, it
     * keeps the reserved role until {@link #approve}. It never hides again, because Consul's agents would keep it.
     */
    public static Advertisement besideConsul(String datacenter, Map<String, String> tags, PoolControl pools) {
        Map<String, String> own = new TreeMap<>(tags);
        // Consul does not add a second server in bootstrap mode as a peer.
        own.remove("bootstrap");
        return new Advertisement(datacenter, own, pools, true, Clock.SYSTEM, true);
    }

    private Advertisement(
            String datacenter,
            Map<String, String> tags,
            PoolControl pools,
            boolean willJoin,
            Clock clock,
            boolean besideConsul) {
        this.clock = clock;
        this.besideConsul = besideConsul;
        this.datacenter = datacenter;
        this.tags = PraetorTag.addTo(tags);
        this.pools = pools;
        this.advertised = !willJoin;
        this.joinAttempted = !willJoin;
    }

    /** Returns the current LAN tags, which the pool starts with. */
    public synchronized Map<String, String> currentTags() {
        return advertised ? tags : reserved(tags);
    }

    /** Returns whether a server is not advertised: its first join is in progress, or it found a foreign server. */
    public static boolean isReserved(Member server) {
        return server.tag("role").equals(RESERVED_ROLE);
    }

    private static Map<String, String> reserved(Map<String, String> tags) {
        Map<String, String> reserved = new TreeMap<>(tags);
        reserved.put("role", RESERVED_ROLE);
        return reserved;
    }

    /** Called when the first LAN join attempt has finished, successfully or not. */
    public synchronized void onJoinAttempted() {
        joinAttempted = true;
        refresh();
    }

    /** Lets a server that migrates from Consul advertise itself beside Consul's servers. */
    public synchronized void approve() {
        approved = true;
        refresh();
    }

    /** Runs a task once a server that started with the reserved role has advertised itself. It must not block. */
    @SuppressWarnings("FutureReturnValueIgnored") // Nothing waits for the task.
    public void onceAdvertised(Runnable task) {
        firstAdvertised.thenRun(task);
    }

    @GuardedBy("this")
    private boolean awaitsApproval() {
        return besideConsul
                && !approved
                && !advertised
                && ForeignServers.among(pools.members(), datacenter).stream()
                        .anyMatch(server -> server.status() == MemberStatus.ALIVE);
    }

    /** Sets a LAN tag, or removes it if the value is empty. */
    public synchronized void setTag(String tag, String value) {
        if (tags.getOrDefault(tag, "").equals(value)) {
            return;
        }
        putTag(tag, value);
        if (tag.equals(EstablishedTag.TAG)) {
            refresh();
        }
    }

    @GuardedBy("this")
    private void putTag(String tag, String value) {
        Map<String, String> changed = new TreeMap<>(tags);
        changed.compute(tag, (_, _) -> value.isEmpty() ? null : value);
        tags = changed;
        pools.setLanTags(currentTags());
    }

    /** Skips client events where possible, since they are the majority in a large pool. */
    @Override
    public synchronized void member(MemberEvent event) {
        if (!noForeignServers || event.member().tag("role").equals(Pools.SERVER_ROLE)) {
            refresh();
        }
        if (noForeignServers
                && servingSince.isEmpty()
                && event.member().tag("role").equals("node")) {
            servingSince = OptionalLong.of(clock.nanoTime());
        }
    }

    @GuardedBy("this")
    private void refresh() {
        List<Member> members = besideConsul ? List.of() : pools.members();
        List<ServerMember> foreign = ForeignServers.among(members, datacenter);
        boolean appeared = noForeignServers && !foreign.isEmpty();
        noForeignServers = foreign.isEmpty();
        if (!noForeignServers && !isEstablished()) {
            if (hasBeenServing() || ForeignServers.areIgnored(members, datacenter)) {
                putTag(EstablishedTag.TAG, EstablishedTag.VALUE);
            }
            servingSince = OptionalLong.empty();
        }
        if (appeared) {
            logForeign(foreign.getFirst());
        }
        boolean wasHidden = hidden;
        hidden = !noForeignServers && !isEstablished();
        if (wasHidden && !hidden) {
            LOG.info(
                    noForeignServers
                            ? "the last non-Praetor server has left; advertising this server again"
                            : "this cluster is established; advertising this server despite a non-Praetor server");
        }
        advertise(!hidden && joinAttempted && !awaitsApproval());
        if (hidden != wasHidden) {
            pools.setWanPresence(!hidden);
        }
    }

    @GuardedBy("this")
    private boolean isEstablished() {
        return tags.containsKey(EstablishedTag.TAG);
    }

    @GuardedBy("this")
    private boolean hasBeenServing() {
        return tags.containsKey(RaftClusters.TAG)
                && servingSince.isPresent()
                && clock.nanoTime() - servingSince.getAsLong() >= ESTABLISHED_AFTER.toNanos();
    }

    @GuardedBy("this")
    private void logForeign(ServerMember server) {
        String consequence = isEstablished()
                ? "this cluster ignores it, but agents may send it requests; stop it, and run praetor force-leave"
                : "this server will not bootstrap, add Raft peers or advertise itself as a server until that server"
                        + " leaves; run Praetor in a separate datacenter or cluster and move the data with a snapshot,"
                        + " or set migration.from_consul";
        LOG.atError()
                .addKeyValue("server", server.name())
                .addKeyValue("address", server.raftAddress())
                .addKeyValue("datacenter", datacenter)
                .log("found a non-Praetor server in this datacenter: " + consequence);
    }

    @GuardedBy("this")
    private void advertise(boolean enabled) {
        if (enabled != advertised) {
            advertised = enabled;
            pools.setLanTags(currentTags());
            if (enabled) {
                firstAdvertised.complete(null);
            }
        }
    }

    @Override
    public void event(UserEvent event) {}
}

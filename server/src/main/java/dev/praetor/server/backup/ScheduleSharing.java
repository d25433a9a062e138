package dev.praetor.server.backup;

import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Leadership;
import dev.praetor.consensus.Member;
import dev.praetor.model.backup.BackupReadiness;
import dev.praetor.model.backup.ScheduleOffer;
import dev.praetor.model.backup.SharedSchedule;
import dev.praetor.model.feature.Feature;
import dev.praetor.model.recovery.ServerStatus;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.protocol.BackupMethods;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RecoveryMethods;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.snapshot.BackupConfig;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.server.cluster.ServerLinks;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.route.PeerClient;
import dev.praetor.state.backup.BackupStateModule;
import dev.praetor.state.backup.BackupTable;
import dev.praetor.state.feature.UsedFeatures;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one server's schedule in the replicated state, for the servers that have none. The stored schedule follows that
 * server's configuration while it is a Raft peer, and outlives it. Thread-safe.
 */
final class ScheduleSharing {

    private static final Logger LOG = LoggerFactory.getLogger("agent.snapshot");
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final ServerContext context;
    private final ScheduleOffer own;
    private final String ownDigest;
    private final EffectivePlan plan;
    private final boolean disabled;

    ScheduleSharing(ServerContext context, BackupConfig config) {
        this.context = context;
        own = new ScheduleOffer(
                new SharedSchedule(context.settings().nodeId(), config.settings()),
                UUID.randomUUID().toString());
        ownDigest = own.digest();
        plan = new EffectivePlan(config, context.consensus(), context.settings().dataDirectory());
        disabled = config.disabled();
    }

    EffectivePlan plan() {
        return plan;
    }

    BackupReadiness readiness() {
        return plan.readiness(ownDigest);
    }

    /**
     * Returns whether a server's configuration replaces or withdraws the stored schedule.
     *
     * @param peers the node IDs in the Raft configuration
     */
    static boolean supersedes(
            SharedSchedule offered, boolean disabled, @Nullable SharedSchedule stored, List<String> peers) {
        boolean configured = !offered.settings().isEmpty();
        if (stored == null) {
            return configured;
        }
        return stored.server().equals(offered.server())
                ? !stored.equals(offered)
                : !peers.contains(stored.server()) && (configured || disabled);
    }

    /** Sends this server's configuration to the leader if it should be stored. Returns whether it was. */
    Reply<Boolean> offer() {
        SharedSchedule stored = stored();
        if (!supersedes(own.schedule(), disabled, stored, stored == null ? List.of() : peers())) {
            return Reply.of(false);
        }
        return isNeeded().then(needed -> needed ? send() : Reply.of(false));
    }

    /** Checks the gate first, because an older leader would log an error for each attempt. */
    private Reply<Boolean> send() {
        return context.features().require(Feature.BACKUP_SCHEDULE).then(_ -> {
            Leadership leadership = context.consensus().leadership();
            return leadership.leading() ? accept(own) : call(leadership.leaderId(), BackupMethods.OFFER, own);
        });
    }

    /** While every server has its own block, nothing is stored, so that an upgraded cluster can still be downgraded. */
    private Reply<Boolean> isNeeded() {
        Reply<Boolean> needed =
                Reply.of(UsedFeatures.contains(context.consensus().snapshot(), Feature.BACKUP_SCHEDULE));
        for (String peer : peers()) {
            needed = needed.then(found -> found || peer.equals(own.schedule().server())
                    ? Reply.of(found)
                    : call(peer, RecoveryMethods.STATUS, DCSpecificRequestCodec.ZERO)
                            .map(ScheduleSharing::needsSchedule)
                            .otherwise(_ -> Reply.of(false)));
        }
        return needed;
    }

    /** A read replica needs none, because it never becomes the leader. */
    static boolean needsSchedule(ServerStatus server) {
        BackupReadiness backup = server.backup();
        return backup != null && !backup.configured() && !backup.disabled() && !server.readReplica();
    }

    /** Stores an offer once its server has confirmed it at its own address. */
    Reply<Boolean> accept(ScheduleOffer offer) {
        SharedSchedule offered = offer.schedule();
        if (!peers().contains(offered.server())) {
            return Reply.of(false);
        }
        return readinessOf(offered.server()).then(sender -> {
            if (!sender.offerDigest().equals(offer.digest())
                    || !supersedes(offered, sender.disabled(), stored(), peers())) {
                return Reply.of(false);
            }
            return context.proposals()
                    .propose(BackupStateModule.SHARE_BACKUP_SCHEDULE, offered, "")
                    .map(_ -> {
                        LOG.atInfo()
                                .addKeyValue("server", context.nodeNames().apply(offered.server()))
                                .log(
                                        offered.settings().isEmpty()
                                                ? "Removed the cluster's snapshot schedule"
                                                : "Stored the cluster's snapshot schedule");
                        return true;
                    });
        });
    }

    private @Nullable SharedSchedule stored() {
        return BackupTable.shared(context.consensus().snapshot());
    }

    private List<String> peers() {
        return context.consensus().members().stream().map(Member::id).toList();
    }

    private Reply<BackupReadiness> readinessOf(String id) {
        if (id.equals(own.schedule().server())) {
            return Reply.of(readiness());
        }
        return call(id, RecoveryMethods.STATUS, DCSpecificRequestCodec.ZERO).then(status -> {
            BackupReadiness readiness = status.backup();
            return readiness != null && status.id().equals(id)
                    ? Reply.of(readiness)
                    : Reply.failed(new RpcException("server " + id + " does not report its snapshot schedule"));
        });
    }

    private <Q, R> Reply<R> call(String id, Method<Q, R> method, Q request) {
        ServerLinks links = context.tools().links();
        ServerAddress address = links == null ? null : links.servers().server(id);
        return links == null || address == null
                ? Reply.failed(new RpcException("the address of server " + id + " is unknown"))
                : new PeerClient(links.calls()).call(address, method, request, TIMEOUT);
    }
}

package dev.praetor.server.recovery;

import dev.praetor.base.Build;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Consensus;
import dev.praetor.consensus.Member;
import dev.praetor.consensus.QuorumRecovery;
import dev.praetor.consensus.RaftStats;
import dev.praetor.model.doctor.DiskUsage;
import dev.praetor.model.recovery.RaftPosition;
import dev.praetor.model.recovery.ServerStatus;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.protocol.Method;
import dev.praetor.protocol.RecoveryMethods;
import dev.praetor.rpc.RemoteException;
import dev.praetor.rpc.ServerAddress;
import dev.praetor.rpc.delivery.PeerClient;
import dev.praetor.server.backup.BackupModule;
import dev.praetor.server.cluster.ServerLinks;
import dev.praetor.server.members.ServerMember;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.settings.ServerSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Collects the status of this server and of others. Thread-safe. Methods block, so call them on {@link #executor}. */
final class StatusClient {
    private final ServerContext context;
    private final PeerAddresses addresses;
    private final LongSupplier gcPauseMillis;
    private final BackupModule backups;
    private final @Nullable PeerClient client;

    private record Response(String id, Outcome<ServerStatus> outcome, long receivedMillis) {}

    StatusClient(ServerContext context, PeerAddresses addresses, LongSupplier gcPauseMillis, BackupModule backups) {
        this.context = context;
        this.addresses = addresses;
        this.gcPauseMillis = gcPauseMillis;
        this.backups = backups;
        ServerLinks links = context.tools().links();
        client = links == null ? null : new PeerClient(links.calls());
    }

    /**
     * Returns where to call these methods. A lone in-memory server never waits, so it stays deterministic in
     * simulations.
     */
    Executor executor() {
        boolean mayBlock =
                context.consensus().recovery() != null || knownServers().size() > 1;
        return mayBlock ? Thread::startVirtualThread : Runnable::run;
    }

    ServerStatus local() {
        ServerSettings settings = context.settings();
        DiskUsage disk = Disks.measure(settings.nodeName(), settings.dataDirectory());
        return new ServerStatus(
                settings.nodeId(),
                settings.nodeName(),
                !context.pools().lan().self().tag("read_replica").isEmpty(),
                position(),
                Build.current().label(),
                context.clock().wallMillis(),
                disk.free(),
                disk.total(),
                gcPauseMillis.getAsLong(),
                context.consensus().electionTimeout().toMillis(),
                backups.readiness(),
                context.consensus().stats().appliedIndex(),
                context.consensus().storageReport());
    }

    RaftPosition position() {
        Consensus consensus = context.consensus();
        QuorumRecovery recovery = consensus.recovery();
        if (recovery != null) {
            return recovery.position();
        }
        Map<Boolean, List<String>> ids = consensus.members().stream()
                .collect(Collectors.partitioningBy(Member::voter, Collectors.mapping(Member::id, Collectors.toList())));
        RaftStats stats = consensus.stats();
        return new RaftPosition(
                "",
                stats.lastLogTerm(),
                stats.lastLogIndex(),
                ids.getOrDefault(true, List.of()),
                List.of(),
                ids.getOrDefault(false, List.of()),
                consensus.leadership().leaderId(),
                null);
    }

    /** Returns the other servers of this datacenter that gossip reports as alive. Does not block. */
    List<ServerMember> alive() {
        return context.tools().livePeers(context.settings());
    }

    /** Returns the IDs of this server, the servers in its Raft configuration and the live servers in gossip. */
    Set<String> knownServers() {
        Set<String> ids = new TreeSet<>(position().peers());
        ids.add(context.settings().nodeId());
        alive().forEach(server -> ids.add(server.id()));
        return ids;
    }

    /** Returns a server's node name. */
    String name(String id) {
        ServerAddress address = addresses.find(id);
        return address == null ? context.nodeNames().apply(id) : address.nodeName();
    }

    /** Queries all known servers. */
    StatusSurvey survey(Duration timeout) throws InterruptedException {
        return survey(knownServers(), timeout, _ -> false);
    }

    /** Queries servers concurrently, until all have responded, a status is {@code sufficient} or the time is up. */
    StatusSurvey survey(Set<String> ids, Duration timeout, Predicate<ServerStatus> sufficient)
            throws InterruptedException {
        BlockingQueue<Response> responses = new LinkedBlockingQueue<>();
        long sentMillis = context.clock().wallMillis();
        long deadline = System.nanoTime() + timeout.toNanos();
        for (String id : ids) {
            Reply<ServerStatus> status = id.equals(context.settings().nodeId())
                    ? Reply.of(local())
                    : call(id, RecoveryMethods.STATUS, DCSpecificRequestCodec.ZERO, timeout);
            status.whenDone(outcome ->
                    responses.add(new Response(id, outcome, context.clock().wallMillis())));
        }
        List<StatusSurvey.Report> reports = new ArrayList<>();
        Map<String, String> errors = new TreeMap<>();
        for (int pending = ids.size(); pending > 0; pending--) {
            Response response = responses.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (response == null) {
                break;
            }
            if (response.outcome() instanceof Outcome.Success<ServerStatus>(ServerStatus status)
                    && status.id().equals(response.id())) {
                reports.add(new StatusSurvey.Report(status, sentMillis, response.receivedMillis()));
                if (sufficient.test(status)) {
                    break;
                }
            } else if (response.outcome() instanceof Outcome.Failure<ServerStatus>(RemoteException remote)) {
                errors.put(response.id(), String.valueOf(remote.getMessage()));
            }
        }
        return new StatusSurvey(reports, errors);
    }

    /** Sends an RPC to another server. Does not block. */
    <Q, R> Reply<R> call(String id, Method<Q, R> method, Q request, Duration timeout) {
        ServerAddress address = addresses.find(id);
        return address == null || client == null
                ? Reply.failed(new IllegalStateException("server address is unknown"))
                : client.call(address, method, request, timeout);
    }
}

package dev.praetor.server.replicas;

import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.PendingReply;
import dev.praetor.base.reply.Reply;
import dev.praetor.consensus.Member;
import dev.praetor.model.replicas.HashRequest;
import dev.praetor.model.replicas.HashResponse;
import dev.praetor.protocol.ReplicaMethods;
import dev.praetor.server.module.ServerContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Requests hashes from the servers of the Raft configuration, including this one. Thread-safe. */
final class Peers {
    static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /** How long a server may take to reach the checkpoint, or stay silent while it hashes. */
    static final Duration PROGRESS_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);

    private final ServerContext context;
    private final Function<HashRequest, HashResponse> local;

    /** @param local returns this server's response */
    Peers(ServerContext context, Function<HashRequest, HashResponse> local) {
        this.context = context;
        this.local = local;
    }

    /** Sends one request to each server. Never fails. */
    Reply<List<Replica>> survey(String checkpoint) {
        return fromAll(id -> fetch(id, new HashRequest(checkpoint, false)));
    }

    /** Polls each server until it has its hashes or is given up. Never fails. */
    Reply<List<Replica>> collect(HashJob job) {
        return fromAll(id -> {
            Poll poll = new Poll(id, job);
            poll.send();
            return poll.result;
        });
    }

    private Reply<List<Replica>> fromAll(Function<String, Reply<HashResponse>> request) {
        Reply<List<Replica>> all = Reply.of(new ArrayList<>());
        for (Member member : context.consensus().members()) {
            String node = context.nodeNames().apply(member.id());
            Reply<HashResponse> sent = request.apply(member.id());
            all = all.then(replicas -> sent.map(response -> {
                replicas.add(new Replica(node, member.voter(), response));
                return replicas;
            }));
        }
        return all;
    }

    private Reply<HashResponse> fetch(String id, HashRequest request) {
        if (id.equals(context.settings().nodeId())) {
            return Reply.of(local.apply(request));
        }
        return context.peers()
                .call(id, ReplicaMethods.HASHES, request, CALL_TIMEOUT)
                .map(response ->
                        response.id().equals(id) ? response : HashResponse.failed(id, "another server has its address"))
                .otherwise(cause -> Reply.of(HashResponse.failed(id, "it did not respond: " + cause.getMessage())));
    }

    /** The requests to one server. Owned by the callback of the only request in flight. */
    private final class Poll {
        private final PendingReply<HashResponse> result = new PendingReply<>();
        private final String id;
        private final HashJob job;
        private final long startNanos = context.clock().nanoTime();
        private long progressNanos = startNanos;
        private boolean hashing;

        Poll(String id, HashJob job) {
            this.id = id;
            this.job = job;
        }

        void send() {
            fetch(id, new HashRequest(job.checkpoint(), job.isHurried())).whenDone(outcome -> {
                if (outcome instanceof Outcome.Success<HashResponse>(HashResponse response) && shouldRepeat(response)) {
                    context.timers()
                            .schedule(
                                    POLL_INTERVAL,
                                    () -> context.tools().leaderExecutor().execute(this::send));
                } else {
                    result.complete(outcome);
                }
            });
        }

        private boolean shouldRepeat(HashResponse response) {
            long now = context.clock().nanoTime();
            if (!response.reached()) {
                return (hashing || response.error().isEmpty()) && now - progressNanos < PROGRESS_TIMEOUT.toNanos();
            }
            hashing = true;
            progressNanos = now;
            return response.hashes() == null
                    && response.error().isEmpty()
                    && now - startNanos < HashJob.TIMEOUT.plus(PROGRESS_TIMEOUT).toNanos();
        }
    }
}

package dev.praetor.grpc.peering;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.protobuf.BadMessageException;
import dev.praetor.base.text.Excerpt;
import dev.praetor.grpc.Status;
import dev.praetor.grpc.Status.Code;
import dev.praetor.grpc.peering.StreamProto.Ack;
import dev.praetor.grpc.peering.StreamProto.Envelope;
import dev.praetor.model.peering.Peering;
import dev.praetor.model.peering.PeeringId;
import dev.praetor.server.failing.FailingEntries;
import dev.praetor.server.peering.LeaderTerm;
import dev.praetor.state.command.Command;
import dev.praetor.state.peering.PeeringStateModule;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One replication stream after its opening message, on either end. Confined to the leader's executor.
 *
 * <p>It sends a heartbeat every two seconds. A peer that does the same is considered lost after a few seconds of
 * silence, so that the stream is replaced before TCP gives up. Consul sends one every 15 seconds and gets two minutes.
 */
final class PeerSession {

    private static final Logger LOG = LoggerFactory.getLogger("agent.server.peering");
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(2);
    private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(7);
    private static final Duration LONG_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration TERMINATION_GRACE = Duration.ofSeconds(3);

    /** A new stream interrupts the other services for a moment, so a retry opens one at most once a minute. */
    private static final int TICKS_BEFORE_RESYNC = 30;

    private static final int MESSAGES_PER_TASK = 64;
    private static final int MAX_PROPOSALS = 64;
    private static final long MAX_PROPOSED_BYTES = 1 << 20;
    private static final int MAX_UNSENT_ACK_BYTES = 16 << 20;
    private static final int MAX_ERROR_LENGTH = 512;
    private static final List<String> SUBSCRIPTIONS =
            List.of(StreamProto.SERVICE_URL, StreamProto.LIST_URL, StreamProto.BUNDLE_URL);

    private final LeaderTerm leader;
    private final Peering peering;
    private final PeerLink link;
    private final Inbox inbox;
    private final StreamActivity activity;
    private final Consumer<PeerSession> onEnd;
    private final Outbox outbox;
    private final UnstoredResources unstored;
    private final HealthFallback fallback = new HealthFallback();
    private final SendSlot slot;

    /** Null until the session has subscribed. */
    private @Nullable Importer importer;

    private long ticks;
    private int proposals;
    private long proposedBytes;
    private boolean responded;
    private boolean frequentHeartbeats;
    private Instant lastHeartbeat;
    private boolean terminating;
    private boolean finished;
    private boolean closed;

    PeerSession(
            LeaderTerm leader,
            Peering peering,
            PeerLink link,
            Inbox inbox,
            StreamActivity activity,
            Consumer<PeerSession> onEnd) {
        this.leader = leader;
        this.peering = peering;
        this.link = link;
        this.inbox = inbox;
        this.activity = activity;
        this.onEnd = onEnd;
        FailingEntries failing = leader.context().failingEntries();
        this.outbox = new Outbox(peering.name(), failing.of("export"));
        this.unstored = new UnstoredResources(peering.name(), failing.of("import"), Importer.MAX_PEER_BYTES / 8);
        this.slot = new SendSlot(() -> leader.executor().execute(this::flush));
        this.lastHeartbeat = leader.now();
    }

    /** Resources are compared with the state, so the session waits for the writes of the peering's earlier streams. */
    void start() {
        activity.afterProposals(this::subscribe);
        leader.after(HEARTBEAT_INTERVAL, this::tick);
    }

    private void subscribe() {
        importer = new Importer(peering, leader.state());
        SUBSCRIPTIONS.forEach(url -> outbox.add(Envelope.of(new Ack(peering.peerId(), "", url, null))));
        if (peering.dials()) {
            outbox.add(Envelope.of(new Ack(peering.peerId(), "", StreamProto.ADDRESSES_URL, null)));
        }
        // This raises the inbox's limit, so it must precede the subscriptions.
        inbox.onNews(() -> leader.executor().execute(this::receive));
        flush();
    }

    /** Returns the peering as it was when the stream started. */
    Peering peering() {
        return peering;
    }

    /** Returns the outbox. Call {@link #flush} after changing it. */
    Outbox outbox() {
        return outbox;
    }

    Duration silence() {
        return inbox.silence();
    }

    boolean hasResponded() {
        return responded;
    }

    private void tick() {
        if (closed || terminating) {
            return;
        }
        // A dialer gives up early on an address that does not respond at all.
        Duration timeout = frequentHeartbeats || !responded ? SHORT_TIMEOUT : LONG_TIMEOUT;
        if (inbox.silence().compareTo(timeout) > 0) {
            close(new Status(Code.UNAVAILABLE, "no message from the peer for " + GoDuration.format(timeout)));
            return;
        }
        if (responded && proposals == 0) {
            markConnected();
        }
        ticks++;
        retry();
        outbox.add(Envelope.HEARTBEAT);
        flush();
        leader.after(HEARTBEAT_INTERVAL, this::tick);
    }

    private void retry() {
        if (!unstored.startRetry()) {
            return;
        }
        if (unstored.isIncomplete() && ticks >= TICKS_BEFORE_RESYNC) {
            close(new Status(Code.UNAVAILABLE, "failed to store too much of the peer's data; requesting it again"));
        } else {
            unstored.failed().forEach(update -> store(update, false));
        }
    }

    /**
     * Handles waiting messages. It pauses while Raft is busy with earlier ones, and each finished proposal resumes it.
     */
    private void receive() {
        for (int handled = 0; !closed && proposals < MAX_PROPOSALS && proposedBytes < MAX_PROPOSED_BYTES; handled++) {
            if (handled == MESSAGES_PER_TASK) {
                leader.executor().execute(this::receive);
                break;
            }
            byte[] message = inbox.poll();
            if (message == null) {
                Status end = inbox.end();
                if (end != null && proposals == 0) {
                    close(
                            end.code() == Code.OK && !terminating
                                    ? new Status(Code.UNKNOWN, "stream ended unexpectedly")
                                    : end);
                }
                break;
            }
            handle(message);
        }
        flush();
    }

    private void handle(byte[] message) {
        Envelope envelope;
        try {
            envelope = StreamProto.ENVELOPE.decode(message);
        } catch (BadMessageException malformed) {
            close(new Status(Code.INVALID_ARGUMENT, "malformed replication message: " + malformed.getMessage()));
            return;
        }
        responded = true;
        if (terminating) {
            return;
        }
        if (envelope.request() != null) {
            onRequest(envelope.request());
        } else if (envelope.response() != null) {
            onResponse(envelope.response());
        } else if (envelope.heartbeat() != null) {
            Instant now = leader.now();
            frequentHeartbeats |= Duration.between(lastHeartbeat, now).compareTo(HEARTBEAT_INTERVAL.multipliedBy(2)) < 0
                    && isSpaced(now);
            lastHeartbeat = now;
            activity.lastHeartbeat = now;
            activity.lastReceive = now;
        } else if (envelope.terminated() != null) {
            LOG.atInfo()
                    .addKeyValue("peer_name", peering.name())
                    .log("the peer deleted the peering; removing its imported data");
            terminating = true;
            propose(
                    new Command(PeeringStateModule.TERMINATE, new PeeringId(peering.id())),
                    0,
                    error -> close(error.isEmpty() ? Status.OK : storeFailure(error)));
        }
    }

    /**
     * Whether a heartbeat came at a distance from the previous one. Delayed heartbeats arrive in a burst, which must
     * not make a slow peer look like one that sends them often.
     */
    private boolean isSpaced(Instant now) {
        return Duration.between(lastHeartbeat, now).compareTo(HEARTBEAT_INTERVAL.dividedBy(2)) > 0;
    }

    private void onRequest(Ack request) {
        StreamProto.Rejection error = request.error();
        if (error != null) {
            LOG.atWarn()
                    .addKeyValue("peer_name", peering.name())
                    .addKeyValue("error", Excerpt.of(error.message(), MAX_ERROR_LENGTH))
                    .log("the peer rejected a resource");
        } else if (request.responseNonce().isEmpty() && !outbox.subscribe(request.resourceUrl())) {
            close(new Status(
                    Code.INVALID_ARGUMENT,
                    "subscription request to unknown resource URL: "
                            + Excerpt.of(request.resourceUrl(), MAX_ERROR_LENGTH)));
        }
    }

    private void onResponse(StreamProto.Update update) {
        activity.lastReceive = leader.now();
        String url = update.resourceUrl();
        if (!SUBSCRIPTIONS.contains(url) && !url.equals(StreamProto.ADDRESSES_URL)) {
            reject(update, Code.INVALID_ARGUMENT, "received response for unknown resource type " + GoQuote.quote(url));
        } else if (update.nonce().isEmpty()) {
            reject(
                    update,
                    Code.INVALID_ARGUMENT,
                    "received response without a nonce for: " + url + ":" + update.resourceId());
        } else if (update.operation() != StreamProto.UPSERT) {
            reject(
                    update,
                    Code.INVALID_ARGUMENT,
                    "unsupported operation: \""
                            + (update.operation() == 0 ? "OPERATION_UNSPECIFIED" : update.operation()) + "\"");
        } else {
            store(update, true);
        }
    }

    /** @param isNew false for a retry, which the peer is not told about */
    private void store(StreamProto.Update update, boolean isNew) {
        Importer resources = Objects.requireNonNull(importer);
        Command command;
        try {
            command = resources.command(update, leader.state(), proposals == 0);
        } catch (BadMessageException invalid) {
            unstored.rejected(update);
            reportUpsert(update, String.valueOf(invalid.getMessage()), isNew);
            return;
        }
        String omitted = resources.omitted();
        if (update.resourceUrl().equals(StreamProto.LIST_URL)) {
            activity.imported = resources.names();
            unstored.retainServices(resources.names());
        }
        Ack ack = new Ack("", update.nonce(), update.resourceUrl(), null);
        Runnable stored = () -> {
            if (!omitted.isEmpty()) {
                reportUpsert(update, omitted + "; the other instances are up to date", isNew);
            } else if (isNew) {
                acknowledge(ack);
            }
            if (ack.resourceUrl().equals(StreamProto.BUNDLE_URL)) {
                markConnected();
            }
        };
        if (command == null) {
            unstored.unchanged(update);
            stored.run();
            return;
        }
        UnstoredResources.Write write = unstored.started(update);
        fallback.started(update);
        propose(command, update.resource().value().length + update.nonce().length(), error -> {
            unstored.finished(write, error);
            if (error.isEmpty()) {
                stored.run();
            } else if (update.resourceUrl().equals(StreamProto.LIST_URL)) {
                // All services depend on the list. It only removes rows, so the next stream can store it.
                close(storeFailure(error));
            } else {
                resources.failed(update, leader.state());
            }
            storeHealth(fallback.finished(update, !error.isEmpty()));
        });
    }

    /** Keeps the stored version of a service from hiding failures. If this write fails too, the retry repeats it. */
    private void storeHealth(StreamProto.@Nullable Update update) {
        if (update == null || closed || terminating) {
            return;
        }
        Command command = Objects.requireNonNull(importer).health(update, leader.state());
        if (command != null) {
            fallback.started(update);
            propose(command, update.resource().value().length, _ -> storeHealth(fallback.finished(update, false)));
        }
    }

    /** Tells the operator of a resource that was not stored in full, and the peer too unless this is a retry. */
    private void reportUpsert(StreamProto.Update update, String error, boolean isNew) {
        if (Objects.requireNonNull(importer).expects(update)) {
            unstored.report(update, error);
        }
        if (isNew) {
            reject(
                    update,
                    Code.INTERNAL,
                    "upsert error, ResourceURL: " + GoQuote.quote(update.resourceUrl()) + ", ResourceID: "
                            + GoQuote.quote(Excerpt.of(update.resourceId(), MAX_ERROR_LENGTH / 4)) + ": " + error);
        }
    }

    private static Status storeFailure(String error) {
        return new Status(Code.UNAVAILABLE, "failed to store the peer's data: " + error);
    }

    /** @param done gets the error, or an empty string, unless the stream has ended */
    private void propose(Command command, long bytes, Consumer<String> done) {
        proposals++;
        activity.proposalStarted();
        proposedBytes += bytes;
        leader.propose(command, error -> {
            proposals--;
            proposedBytes -= bytes;
            if (!closed) {
                done.accept(error);
                receive();
            }
            activity.proposalFinished();
        });
    }

    private void markConnected() {
        if (!activity.connected && !terminating && !closed) {
            activity.connected = true;
            activity.error = "";
            LOG.atInfo().addKeyValue("peer_name", peering.name()).log("peering stream connected");
        }
    }

    private void reject(StreamProto.Update update, Code code, String reason) {
        String message = Excerpt.of(reason, MAX_ERROR_LENGTH);
        LOG.atWarn()
                .addKeyValue("peer_name", peering.name())
                .addKeyValue("error", message)
                .log("rejected a resource from the peer");
        acknowledge(
                new Ack("", update.nonce(), update.resourceUrl(), new StreamProto.Rejection(code.number(), message)));
    }

    /** Queues an acknowledgment to go out with the next message or heartbeat. No exporter waits for it. */
    private void acknowledge(Ack ack) {
        outbox.defer(Envelope.of(ack));
        if (outbox.controlBytes() > MAX_UNSENT_ACK_BYTES) {
            close(new Status(
                    Code.RESOURCE_EXHAUSTED,
                    "the peer has not read " + MAX_UNSENT_ACK_BYTES + " bytes of acknowledgments"));
        }
    }

    /** Sends the next batch unless one is outstanding. */
    void flush() {
        while (!closed && !finished && (outbox.hasNext() || (terminating && proposals == 0)) && slot.take()) {
            if (!outbox.hasNext()) {
                finished = true;
                link.finish();
                return;
            }
            byte[] batch = outbox.next();
            if (batch.length == 0) {
                // Only oversized resources were due.
                slot.release();
            } else {
                activity.lastSend = leader.now();
                link.send(batch, slot::release);
            }
        }
    }

    /** Tells the peer that the peering was deleted, and then ends the stream. */
    void terminate() {
        if (!terminating) {
            terminating = true;
            outbox.withdraw();
            outbox.add(Envelope.TERMINATED);
            flush();
            leader.after(TERMINATION_GRACE, () -> close(Status.OK));
        }
    }

    void close(Status status) {
        if (closed) {
            return;
        }
        closed = true;
        inbox.ended(status);
        inbox.clear();
        outbox.withdraw();
        unstored.clear();
        link.close(status);
        String error = terminating
                ? ""
                : Excerpt.of(status.message().isEmpty() ? status.code().name() : status.message(), MAX_ERROR_LENGTH);
        if (!error.isEmpty() && activity.connected) {
            LOG.atWarn()
                    .addKeyValue("peer_name", peering.name())
                    .addKeyValue("error", error)
                    .log("peering stream ended");
        }
        activity.error = error;
        activity.connected = false;
        onEnd.accept(this);
    }
}

package dev.praetor.mesh.ads;

import dev.praetor.base.go.GoAddress;
import dev.praetor.base.go.GoHostPort;
import dev.praetor.base.metrics.Sample;
import dev.praetor.base.time.Timers;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.proxy.ProxyKey;
import dev.praetor.envoy.resource.Key;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.grpc.Request;
import dev.praetor.grpc.Responder;
import dev.praetor.grpc.Status;
import dev.praetor.mesh.graph.Result;
import dev.praetor.mesh.source.Environment;
import dev.praetor.mesh.source.Graphs;
import dev.praetor.mesh.source.Registration;
import dev.praetor.model.connect.ProxyStatus;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One proxy's stream. Confined to the connection's event loop, except where noted. */
final class AdsStream implements ProxyFeed.Listener, NameBudget.Holder {

    private static final Logger LOG = LoggerFactory.getLogger("agent.envoy.xds");

    /** What all streams share. */
    record Context(
            Environment agent,
            Graphs graphs,
            IdleFeeds idleFeeds,
            NameBudget names,
            DeniedProxies denied,
            UpdateLimiter updates,
            Sample starts,
            Sample rejections) {}

    private final Context context;
    private final Responder responder;
    private final String address;
    private final boolean hasToken;
    private final Instant connectedAt;
    private final long startNanos;
    private final ProxyFeed feed;
    private final UpdateBatching batching;
    private final Runnable onPermit = this::permitted;

    private DeltaState delta = new DeltaState();
    private @Nullable ProxyKey proxy;
    private String envoyVersion = "";
    private @Nullable ProxyConfig latest;
    private List<Manifest.Problem> problems = List.of();
    private Timers.@Nullable Timeout batch;
    private @Nullable Instant lastAcceptedAt;
    private boolean responded;
    private boolean throttled;
    private boolean closed;
    private volatile @Nullable ProxyStatus status;

    AdsStream(Context context, Request opening, Responder responder) {
        this.context = context;
        this.responder = responder;
        InetSocketAddress remote = opening.origin().address();
        this.address = remote.getAddress() == null
                ? ""
                : GoHostPort.join(GoAddress.text(remote.getAddress()), remote.getPort());
        this.hasToken = !opening.token().isEmpty();
        this.connectedAt = now();
        this.startNanos = context.agent().clock().nanoTime();
        this.batching = new UpdateBatching(startNanos);
        this.feed = new ProxyFeed(
                context.agent(), context.graphs(), context.idleFeeds(), responder.loop(), opening.token(), this);
    }

    /** Handles a request message. */
    void receive(byte[] message) {
        if (closed) {
            return;
        }
        DeltaRequest request = DeltaRequest.decode(message, proxy == null);
        if (request.typeUrl().isEmpty()) {
            end(new Status(Status.Code.INVALID_ARGUMENT, "type URL is required for ADS"));
            return;
        }
        if (request.node() != null && !identify(request.node())) {
            return;
        }
        List<String> rejectedBefore = delta.rejections();
        if (delta.receive(request)) {
            lastAcceptedAt = now();
        } else if (request.error() != null) {
            context.rejections().increment();
            warnOfNew(delta.rejections(), rejectedBefore);
        }
        if (chargeNames()) {
            flush();
        }
    }

    private boolean identify(EnvoyNode node) {
        EnvoyNode.Version version = node.version();
        if (version != null && version.isTooOld()) {
            end(new Status(
                    Status.Code.INVALID_ARGUMENT, "Envoy " + version + " is too old and is not supported by Consul"));
            return false;
        }
        envoyVersion = version == null ? "" : version.toString();
        ProxyKey identified =
                new ProxyKey(node.nodeName().isEmpty() ? context.agent().node() : node.nodeName(), node.id());
        proxy = identified;
        responder.ignoreLeadingField(DeltaRequest.NODE_FIELD);
        Key<?> registration = new Input.Registration(identified.node(), identified.proxyId());
        problems = List.of(problemOf(UnavailableException.waitingFor(registration)));
        feed.start(identified, node.supportsPostQuantum());
        feed.authorize();
        return true;
    }

    private boolean chargeNames() {
        Status exhausted = context.names().resize(this, feed.isAuthorized(), delta.retainedBytes());
        if (exhausted != null) {
            end(exhausted);
        }
        return exhausted == null;
    }

    @Override
    public void evict(Status reason) {
        responder.loop().execute(() -> {
            if (!closed && !feed.isAuthorized()) {
                end(reason);
            }
        });
    }

    @Override
    public void authorized() {
        context.denied().remove(Objects.requireNonNull(proxy));
        chargeNames();
    }

    @Override
    public void changed(Result<ProxyConfig> result) {
        List<String> failedBefore = failures();
        switch (result) {
            case Result.Available<ProxyConfig>(ProxyConfig config) -> {
                latest = config;
                problems = config.problems();
            }
            case Result.Unavailable<ProxyConfig>(UnavailableException reason) -> {
                latest = null;
                problems = List.of(problemOf(reason));
            }
        }
        warnOfNew(failures(), failedBefore);
        ProxyConfig applied = delta.config();
        if (latest == null || applied == null || lastAcceptedAt == null || (throttled && intentionsChanged())) {
            applyLatest();
            return;
        }
        if (!batching.mustWait(applied, latest, context.agent().clock().nanoTime())) {
            applyWhenPermitted();
            return;
        }
        if (batch == null) {
            batch = context.agent()
                    .timers()
                    .schedule(UpdateBatching.DELAY, () -> responder.loop().execute(this::endBatch));
        }
        publishStatus();
    }

    private void endBatch() {
        if (batch != null && !closed) {
            batching.sent(context.agent().clock().nanoTime());
            applyWhenPermitted();
        }
    }

    /** Such an update is exempt from the rate limit, so that a deny does not queue behind other proxies. */
    private boolean intentionsChanged() {
        ProxyConfig applied = delta.config();
        return latest != null && applied != null && !latest.hasSameIntentions(applied);
    }

    private void applyWhenPermitted() {
        if (intentionsChanged() || (!throttled && context.updates().acquire(onPermit))) {
            applyLatest();
        } else {
            throttled = true;
            publishStatus();
        }
    }

    /** Thread-safe. */
    private void permitted() {
        responder.loop().execute(() -> {
            if (throttled) {
                applyLatest();
            }
        });
    }

    private void applyLatest() {
        cancelDelay();
        delta.configure(latest);
        flush();
    }

    private void cancelDelay() {
        if (throttled) {
            throttled = false;
            context.updates().cancel(onPermit);
        }
        if (batch != null) {
            batch.cancel();
            batch = null;
        }
    }

    private void flush() {
        for (DeltaResponse response : delta.poll()) {
            if (!responded) {
                responded = true;
                context.starts().add((context.agent().clock().nanoTime() - startNanos) / 1e6);
            }
            responder.send(response.frame());
        }
        publishStatus();
    }

    private void publishStatus() {
        if (proxy == null) {
            return;
        }
        List<String> messages = new ArrayList<>(delta.rejections());
        String state = messages.isEmpty() ? stateWithoutRejections() : ProxyStatus.REJECTED;
        problems.forEach(problem -> messages.add(problem.message()));
        status = new ProxyStatus(
                proxy.node(),
                proxy.proxyId(),
                feed.service(),
                state,
                List.copyOf(messages),
                address,
                envoyVersion,
                connectedAt,
                lastAcceptedAt);
    }

    private String stateWithoutRejections() {
        if (!problems.isEmpty()) {
            return problems.stream().anyMatch(Manifest.Problem::waiting) ? ProxyStatus.WAITING : ProxyStatus.DEGRADED;
        }
        return batch == null && !throttled && delta.isAcknowledged() ? ProxyStatus.SYNCED : ProxyStatus.SYNCING;
    }

    private static Manifest.Problem problemOf(UnavailableException reason) {
        return new Manifest.Problem(reason.getMessage(), reason.waiting());
    }

    private List<String> failures() {
        if (problems.isEmpty()) {
            return List.of();
        }
        return problems.stream()
                .filter(problem -> !problem.waiting())
                .map(Manifest.Problem::message)
                .toList();
    }

    private void warnOfNew(List<String> messages, List<String> before) {
        for (String message : messages) {
            if (!before.contains(message)) {
                LOG.atWarn()
                        .addKeyValue("service_id", proxyId())
                        .addKeyValue("error", message)
                        .log("proxy configuration is incomplete");
            }
        }
    }

    private String proxyId() {
        return proxy == null ? "" : proxy.proxyId();
    }

    private Instant now() {
        return Instant.ofEpochMilli(context.agent().clock().wallMillis());
    }

    /** Returns the status, or {@code null} until the proxy has identified itself. Thread-safe. */
    @Nullable
    ProxyStatus status() {
        return status;
    }

    boolean hasToken() {
        return hasToken;
    }

    /** Resolves the tokens again. Thread-safe. */
    void reauthorize() {
        responder.loop().execute(feed::authorize);
    }

    /** Returns whether the proxy comes from the catalog, so that any server could serve it. Thread-safe. */
    boolean isMovable() {
        ProxyStatus current = status;
        return current != null
                && !current.service().isEmpty()
                && !current.node().equalsIgnoreCase(context.agent().node());
    }

    /** Ends the stream, so that the proxy connects to another server. Thread-safe. */
    void drain() {
        responder.end(new Status(
                Status.Code.RESOURCE_EXHAUSTED, "this server has too many xDS streams open, please try another"));
    }

    @Override
    public void denied(Status denial) {
        Registration registration = feed.registration();
        if (proxy != null
                && registration != null
                && (denial.code() == Status.Code.UNAUTHENTICATED || denial.code() == Status.Code.PERMISSION_DENIED)) {
            context.denied()
                    .add(
                            proxy,
                            registration.identity(),
                            denial.message(),
                            context.agent().clock().nanoTime());
        }
        end(denial);
    }

    private void end(Status error) {
        LOG.atWarn()
                .addKeyValue("service_id", proxyId())
                .addKeyValue("error", error.message())
                .log("closing xDS stream");
        close();
        responder.end(error);
    }

    /** Releases everything. Idempotent. */
    void close() {
        closed = true;
        cancelDelay();
        feed.detach();
        // A client that stops reading can keep this object reachable.
        delta = new DeltaState();
        context.names().release(this);
    }
}

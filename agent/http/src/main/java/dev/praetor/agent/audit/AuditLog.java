package dev.praetor.agent.audit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.praetor.agent.acl.LocalPermissions;
import dev.praetor.agent.config.AuditConfig;
import dev.praetor.agent.http.AuditedRequest;
import dev.praetor.agent.http.PathSecrets;
import dev.praetor.agent.http.RequestAuditor;
import dev.praetor.base.go.FileErrors;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.metrics.Metrics;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.time.Clock;
import dev.praetor.model.error.ErrorCode;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.protocol.auth.TokenSummary;
import java.io.IOException;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes a start and a completion event for each API request. A request never waits: if its token has to be fetched
 * from a server, its events are written when the token arrives. Does nothing unless it is enabled. Thread-safe.
 */
public final class AuditLog implements RequestAuditor, AutoCloseable {

    /** The requests that may wait for token lookups. Their summaries are bounded, and take at most 16 MiB together. */
    static final int MAX_LOOKUPS = 1024;

    private final LocalPermissions permissions;
    private final Supplier<String> defaultToken;
    private final Metrics metrics;
    private final Clock clock;
    private final AuditFormat format = new AuditFormat();
    private final AtomicInteger lookups = new AtomicInteger();
    private volatile List<SinkWriter> sinks = List.of();
    private volatile boolean includeReads;

    /**
     * Creates a log that is not open yet.
     *
     * @param defaultToken supplies the token of requests that carry none
     */
    public AuditLog(LocalPermissions permissions, Supplier<String> defaultToken, Metrics metrics, Clock clock) {
        this.permissions = permissions;
        this.defaultToken = defaultToken;
        this.metrics = metrics;
        this.clock = clock;
    }

    /**
     * Opens the configured sinks. Call it once, before the HTTP API listens.
     *
     * @throws IOException if a sink cannot be opened
     */
    public void open(AuditConfig config) throws IOException {
        includeReads = config.includeReads();
        for (AuditConfig.Sink sink : config.sinks()) {
            try {
                AuditOutput output = sink.isDevice() ? DeviceOutput.of(sink.path()) : AuditFiles.open(sink, clock);
                SinkWriter writer =
                        SinkWriter.start(sink.name(), output, metrics.counter("praetor.audit.dropped")::increment);
                sinks = Stream.concat(sinks.stream(), Stream.of(writer)).toList();
            } catch (IOException e) {
                throw new IOException(
                        "cannot open the audit sink " + GoQuote.quote(sink.name()) + " at " + sink.path() + ": "
                                + FileErrors.reason(e)
                                + ". Correct its path or permissions, or set audit.enabled = false",
                        e);
            }
        }
    }

    @Override
    public boolean covers(String method) {
        return !sinks.isEmpty() && (includeReads || !method.equals("GET"));
    }

    @Override
    public IntConsumer begin(AuditedRequest request) {
        String token = request.token().isEmpty() ? defaultToken.get() : request.token();
        RequestSummary summary = RequestSummary.of(request, token);
        String route = request.route();
        String pathId = PathSecrets.id(request.cleanPath(), route);
        Events events = new Events(clock.wallMillis());
        if (lookups.incrementAndGet() > MAX_LOOKUPS) {
            lookups.decrementAndGet();
            events.identified(
                    unidentified("not resolved: too many token lookups in progress"),
                    pathId.isEmpty() ? summary : summary.withoutId(route, pathId));
            return events::completed;
        }
        lookUp(
                token,
                caller -> mayBeSecret(spellings(pathId), secret -> {
                    lookups.decrementAndGet();
                    events.identified(summarize(caller), secret ? summary.withoutId(route, pathId) : summary);
                }));
        return events::completed;
    }

    /** Secrets are case-sensitive, but one in the wrong case is just as easy to recover. */
    private static Iterator<String> spellings(String id) {
        return id.isEmpty()
                ? Collections.emptyIterator()
                : Stream.of(id, id.toLowerCase(Locale.ROOT), id.toUpperCase(Locale.ROOT))
                        .distinct()
                        .iterator();
    }

    private void mayBeSecret(Iterator<String> spellings, Consumer<Boolean> result) {
        if (!spellings.hasNext()) {
            result.accept(false);
            return;
        }
        lookUp(spellings.next(), outcome -> {
            if (outcome instanceof Outcome.Failure<Permissions>(Throwable cause)
                    && ErrorCode.of(cause).isAclNotFound()) {
                mayBeSecret(spellings, result);
            } else {
                result.accept(true);
            }
        });
    }

    private void lookUp(String token, Consumer<Outcome<Permissions>> result) {
        Reply.defer(() -> permissions.of(token)).whenDone(result);
    }

    private static TokenSummary summarize(Outcome<Permissions> outcome) {
        if (!(outcome instanceof Outcome.Success<Permissions>(Permissions granted))) {
            return unidentified("");
        }
        return granted.token() == null
                ? new TokenSummary(granted.accessorId(), "", "", "", null, null, false)
                : granted.token();
    }

    private static TokenSummary unidentified(String reason) {
        return new TokenSummary("", reason, "", "", null, null, false);
    }

    /** Writes the queued events and closes the sinks. Blocks for a few seconds at most per sink. */
    @Override
    public void close() {
        sinks.forEach(SinkWriter::close);
    }

    /** Writes the two events of a request in order, whether its token or its status is known first. Thread-safe. */
    private final class Events {

        private final long startMillis;

        @GuardedBy("this")
        private AuditFormat.@Nullable Subject subject;

        @GuardedBy("this")
        private int status;

        @GuardedBy("this")
        private long endMillis;

        Events(long startMillis) {
            this.startMillis = startMillis;
        }

        synchronized void identified(TokenSummary token, RequestSummary request) {
            subject = AuditFormat.subject(token, request);
            write(startMillis, subject, 0);
            if (status != 0) {
                write(endMillis, subject, status);
            }
        }

        synchronized void completed(int responseStatus) {
            status = responseStatus;
            endMillis = clock.wallMillis();
            if (subject != null) {
                write(endMillis, subject, status);
            }
        }
    }

    private void write(long wallMillis, AuditFormat.Subject subject, int status) {
        // Event IDs need to be unique but not unpredictable, and a secure generator is shared between threads.
        ThreadLocalRandom random = ThreadLocalRandom.current();
        byte[] line = format.line(new UUID(random.nextLong(), random.nextLong()), wallMillis, subject, status);
        for (SinkWriter sink : sinks) {
            sink.offer(line);
        }
    }
}

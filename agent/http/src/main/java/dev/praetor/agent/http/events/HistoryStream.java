package dev.praetor.agent.http.events;

import dev.praetor.agent.http.Streaming;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.task.SerialExecutor;
import dev.praetor.base.time.Timers;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.history.HistoryRecordCodec;
import dev.praetor.model.history.HistoryRequest;
import dev.praetor.model.history.HistoryRequestBuilder;
import dev.praetor.model.history.IndexedHistory;
import dev.praetor.model.history.Point;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.model.wire.Unsigned;
import dev.praetor.protocol.Caller;
import dev.praetor.protocol.HistoryMethods;
import dev.praetor.protocol.RpcResponse;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Sends every history record, oldest first, as one event per index. It reads the next page only when the client has
 * taken the previous one, so a slow client's backlog stays in the journal. An event may span several pages. State is
 * owned by {@link #serial}.
 */
final class HistoryStream implements Streaming {

    static final int PAGE_RECORDS = 256;

    private final StreamTools tools;
    private final Executor serial;
    private final HistoryRequest request;
    private final Caller caller;
    private final String permissions;

    /** Set until the stream begins. */
    private @Nullable IndexedHistory firstPage;

    private @Nullable Output output;

    /** All records up to this index are sent. */
    private @Unsigned long since;

    /** The index from which the client would resume. */
    private @Unsigned long lastId;

    /** The cursor within a backlog; empty once the stream has caught up. */
    private String after = "";

    /** The index of the event that is partly sent, or 0. */
    private @Unsigned long openIndex;

    private Runnable cancelRead = () -> {};
    private Timers.@Nullable Timeout heartbeat;
    private int failures;
    private boolean undelivered;
    private boolean closed;

    HistoryStream(StreamTools tools, HistoryRequest request, Caller caller, IndexedHistory firstPage) {
        this.tools = tools;
        this.serial = SerialExecutor.draining("event_stream", tools.executor());
        this.request = request;
        this.caller = caller;
        this.firstPage = firstPage;
        this.lastId = Point.indexOrZero(request.since());
        this.permissions = firstPage.permissions();
    }

    @Override
    public Runnable begin(Output opened) {
        run(() -> {
            output = opened;
            IndexedHistory page = Objects.requireNonNull(firstPage);
            firstPage = null;
            scheduleHeartbeat();
            if (lastId == 0) {
                // The same URL would name a later point when the client reconnects.
                List<HistoryRecord> records = Objects.requireNonNullElse(page.records(), List.of());
                opened.offer(position(
                        records.isEmpty()
                                ? page.meta().index()
                                : records.getFirst().index() - 1));
            }
            send(page);
        });
        return () -> run(this::close);
    }

    private void run(Runnable step) {
        serial.execute(() -> {
            try {
                if (!closed) {
                    step.run();
                }
            } catch (RuntimeException failure) {
                fail(failure);
            }
        });
    }

    private void send(IndexedHistory page) {
        if (!page.permissions().equals(permissions)) {
            throw Events.permissionsChanged();
        }
        ByteArrayOutputStream chunk = new ByteArrayOutputStream();
        for (HistoryRecord record : Objects.requireNonNullElse(page.records(), List.<HistoryRecord>of())) {
            if (record.index() == openIndex) {
                chunk.write(',');
            } else {
                endEvent(chunk);
                chunk.writeBytes(Events.start("changes", record.index()));
                chunk.write('[');
                openIndex = record.index();
                lastId = record.index();
                since = record.index() - 1;
            }
            chunk.writeBytes(JsonWriter.encode(record, HistoryRecordCodec.INSTANCE));
        }
        after = page.next();
        if (after.isEmpty()) {
            endEvent(chunk);
            since = Math.max(since, page.meta().index());
        }
        failures = 0;
        deliver(chunk.toByteArray());
    }

    private byte[] position(@Unsigned long id) {
        lastId = id;
        return Events.position(id);
    }

    private void endEvent(ByteArrayOutputStream chunk) {
        if (openIndex != 0) {
            chunk.write(']');
            chunk.writeBytes(Events.END);
            openIndex = 0;
        }
    }

    /**
     * Sends a chunk, or retries once the queue has drained. Heartbeats pause meanwhile, because even one in the queue
     * can leave no room for a large chunk.
     */
    private void deliver(byte[] chunk) {
        Output open = Objects.requireNonNull(output);
        if (open.offer(chunk)) {
            undelivered = false;
            open.whenDrained(() -> run(() -> read(null)));
        } else {
            undelivered = true;
            open.whenDrained(() -> run(() -> deliver(chunk)));
        }
    }

    private void read(@Nullable Throwable lastFailure) {
        HistoryRequest next = HistoryRequestBuilder.from(request)
                .since(Long.toUnsignedString(since))
                .after(after)
                .options(Events.next(request.options(), since, after.isEmpty(), lastFailure))
                .build();
        Reply<RpcResponse<IndexedHistory>> reply = tools.call(HistoryMethods.LIST, next, caller);
        cancelRead = reply::cancel;
        reply.whenDone(outcome -> run(() -> {
            switch (outcome) {
                case Outcome.Success<RpcResponse<IndexedHistory>>(RpcResponse<IndexedHistory> page) ->
                    send(page.value());
                case Outcome.Failure<RpcResponse<IndexedHistory>>(Throwable cause) -> retryOrFail(cause);
            }
        }));
    }

    private void retryOrFail(Throwable cause) {
        if (Events.isFatal(cause)) {
            fail(cause);
            return;
        }
        if (openIndex == 0) {
            Objects.requireNonNull(output).offer(Events.UNAVAILABLE);
        }
        failures++;
        cancelRead = tools.timers().schedule(Events.backoff(failures), () -> run(() -> read(cause)))::cancel;
    }

    /** A partly sent event cannot be withdrawn, but clients discard it if the connection breaks. */
    private void fail(Throwable cause) {
        close();
        Output open = Objects.requireNonNull(output);
        if (openIndex == 0) {
            open.offer(Events.error(cause));
            open.end();
        } else {
            open.abort();
        }
    }

    private void scheduleHeartbeat() {
        heartbeat = tools.timers()
                .schedule(
                        Events.HEARTBEAT_INTERVAL,
                        () -> run(() -> {
                            if (openIndex == 0 && !undelivered) {
                                Objects.requireNonNull(output)
                                        .offer(since > lastId ? position(since) : Events.HEARTBEAT);
                            }
                            scheduleHeartbeat();
                        }));
    }

    private void close() {
        closed = true;
        cancelRead.run();
        if (heartbeat != null) {
            heartbeat.cancel();
        }
    }
}

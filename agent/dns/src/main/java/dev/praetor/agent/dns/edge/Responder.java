package dev.praetor.agent.dns.edge;

import dev.praetor.agent.dns.DnsSettings;
import dev.praetor.agent.dns.answer.Assembler;
import dev.praetor.agent.dns.answer.Draft;
import dev.praetor.agent.dns.answer.Limits;
import dev.praetor.agent.dns.answer.Template;
import dev.praetor.agent.dns.message.Query;
import dev.praetor.agent.dns.message.QueryParser;
import dev.praetor.agent.dns.message.ResponseCodes;
import dev.praetor.agent.dns.message.UnwritableException;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.time.Clock;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.EventLoop;
import java.net.InetAddress;
import java.util.Collections;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the packets of one event loop. A query with a ready response is answered before the next packet is read. The
 * {@link Resolver} bounds how many others wait, and for how long. Owned by its event loop.
 */
final class Responder {

    private static final Logger LOG = LoggerFactory.getLogger("agent.dns");

    /** An outage fails thousands of queries per second, and logging each would delay the others. */
    private static final long LOG_INTERVAL_NANOS = 1_000_000_000L;

    private final EventLoop loop;
    private final ByteBufAllocator buffers;
    private final Supplier<Resolver> resolvers;
    private final Clock clock;
    private final DnsTelemetry telemetry;
    private final RandomGenerator random;
    private final Assembler assembler;
    private long nextLog;

    Responder(
            EventLoop loop,
            ByteBufAllocator buffers,
            Supplier<Resolver> resolvers,
            Clock clock,
            DnsTelemetry telemetry,
            RandomGenerator random) {
        this.loop = loop;
        this.buffers = buffers;
        this.resolvers = resolvers;
        this.clock = clock;
        this.telemetry = telemetry;
        this.random = random;
        assembler = new Assembler(random);
        nextLog = clock.nanoTime();
    }

    /**
     * Handles the first {@code length} bytes of the array, which may be reused after this returns.
     *
     * @param tcp whether the message arrived over TCP, which allows a longer response
     * @param client the source address
     * @param callback called exactly once on the event loop, with the response without a length prefix, or {@code null}
     *     if there is none
     */
    void respond(byte[] packet, int length, boolean tcp, InetAddress client, Consumer<@Nullable ByteBuf> callback) {
        respond(packet, length, tcp, client, resolvers, callback);
    }

    /** Handles a packet with the given resolver, for example one that uses another token. */
    void respond(
            byte[] packet,
            int length,
            boolean tcp,
            InetAddress client,
            Supplier<Resolver> resolverSource,
            Consumer<@Nullable ByteBuf> callback) {
        switch (QueryParser.parse(packet, length)) {
            case QueryParser.Ignored ignored -> callback.accept(null);
            case QueryParser.Refused refused -> callback.accept(copy(assembler.writeError(refused)));
            case QueryParser.Parsed(Query query) -> resolve(query, tcp, client, resolverSource.get(), callback);
        }
    }

    private void resolve(
            Query query, boolean tcp, InetAddress client, Resolver resolver, Consumer<@Nullable ByteBuf> callback) {
        long started = clock.nanoTime();
        resolver.resolve(query, tcp, client).whenDone(outcome -> {
            if (loop.inEventLoop()) {
                finish(resolver.settings(), query, tcp, started, outcome, callback);
                return;
            }
            loop.execute(() -> finish(resolver.settings(), query, tcp, started, outcome, callback));
        });
    }

    private void finish(
            DnsSettings settings,
            Query query,
            boolean tcp,
            long started,
            Outcome<Resolved> outcome,
            Consumer<@Nullable ByteBuf> callback) {
        telemetry.responded(query.question(), clock.nanoTime() - started);
        switch (outcome) {
            case Outcome.Success<Resolved>(Resolved.Relayed(byte[] message)) ->
                callback.accept(relay(settings, query, tcp, message));
            case Outcome.Success<Resolved>(Resolved.Local local) ->
                callback.accept(assemble(settings, local.forSubnet() ? query.withSubnetAsScope() : query, tcp, local));
            case Outcome.Failure<Resolved>(Throwable cause) -> callback.accept(failed(settings, query, tcp, cause));
        }
    }

    private ByteBuf relay(DnsSettings settings, Query query, boolean tcp, byte[] message) {
        byte[] bytes = UpstreamMessages.response(
                message, query, Limits.of(query, tcp, settings).bytes());
        return buffers.buffer(bytes.length).writeBytes(bytes);
    }

    private @Nullable ByteBuf assemble(DnsSettings settings, Query query, boolean tcp, Resolved.Local local) {
        Assembler.ResponseOptions options = new Assembler.ResponseOptions(
                Limits.of(query, tcp, settings), settings.truncationFlag(), settings.recurses(), (int)
                        (clock.wallMillis() / 1000));
        int length = assembler.assemble(local.template(), query, options);
        if (length >= 0) {
            return length == 0 ? null : copy(length);
        }
        try {
            Draft draft = local.draftSupplier().draft();
            Collections.shuffle(draft.answers(), Random.from(random));
            Template ordered = Template.of(query.question(), draft.ordered(), settings.compress());
            int again = assembler.assemble(ordered, query, options);
            return again <= 0 ? null : copy(again);
        } catch (UnwritableException e) {
            return failed(settings, query, tcp, e);
        }
    }

    private @Nullable ByteBuf failed(DnsSettings settings, Query query, boolean tcp, Throwable cause) {
        report(query, cause);
        Resolved.DraftSupplier again = () -> Draft.of(ResponseCodes.SERVER_FAILURE);
        Template template = Template.of(query.question(), Draft.of(ResponseCodes.SERVER_FAILURE), settings.compress());
        return assemble(settings, query, tcp, new Resolved.Local(template, again));
    }

    private void report(Query query, Throwable cause) {
        if (cause instanceof DroppedException) {
            telemetry.dropped();
        }
        if (clock.nanoTime() - nextLog < 0) {
            return;
        }
        nextLog = clock.nanoTime() + LOG_INTERVAL_NANOS;
        LOG.atWarn()
                .addKeyValue("name", query.question().name().toString())
                .addKeyValue("error", cause.getMessage())
                .log("failed to respond");
    }

    private ByteBuf copy(int length) {
        return buffers.buffer(length).writeBytes(assembler.bytes(), 0, length);
    }
}

package dev.praetor.agent.http.handler.kv;

import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.Api;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.LocalHandler;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Responses;
import dev.praetor.agent.http.Routes;
import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.reply.HandOff;
import dev.praetor.base.reply.Reply;
import dev.praetor.base.syntax.Formats;
import dev.praetor.base.syntax.Syntax;
import dev.praetor.base.syntax.SyntaxError;
import dev.praetor.base.text.Excerpt;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.protocol.auth.Permissions;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** {@code POST /v1/praetor/kv-check/<key>}: checks a value's syntax on this agent, without storing it. Thread-safe. */
public final class KvCheck implements LocalHandler {

    private static final int MAX_WAITING = 64;

    private final Api api;

    /**
     * An editor sends a request for each pause in typing, so the checks get one thread and cannot delay other requests.
     * The thread ends when it is idle.
     */
    private final Executor parser = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_WAITING),
            Thread.ofPlatform().daemon().name("kv-check").factory());

    private KvCheck(Api api) {
        this.api = api;
    }

    public static void register(Routes routes, Api api, AclGuard guard) {
        routes.post("/v1/praetor/kv-check/{key}", "Check a value's syntax without storing it")
                .query("format=FORMAT")
                .optionalBody(byte[].class)
                .returns(SyntaxResult.class)
                .bodyLimit(api.settings().kvMaxValueSize())
                .handler(guard.withPermissions(new KvCheck(api)));
    }

    @Override
    public Function<Permissions, Reply<Response>> handle(Request request) {
        Bytes key = request.argument();
        if (key.isEmpty()) {
            throw new HttpError(400, "Missing key name");
        }
        long limit = api.settings().kvMaxValueSize();
        if (request.bodyLength() > limit) {
            throw Responses.tooLarge(request.bodyLength(), limit, "kv_max_value_size");
        }
        byte[] value = request.body();
        Syntax chosen = chosenFormat(request);
        return permissions -> {
            permissions.require(Access.WRITE, key);
            return new HandOff(parser, () -> new HttpError(429, "More than " + MAX_WAITING + " values are waiting"))
                    .map(_ -> Response.json(
                            JsonWriter.encode(check(key.utf8(), chosen, value), SyntaxResultCodec.INSTANCE)));
        };
    }

    private static @Nullable Syntax chosenFormat(Request request) {
        String format = request.parameters().text("format");
        try {
            return format.isEmpty() ? null : Syntax.named(format);
        } catch (IllegalArgumentException unknown) {
            throw new HttpError(
                    400, "Invalid format " + GoQuote.quote(Excerpt.of(format)) + ": use one of " + Syntax.names());
        }
    }

    private static SyntaxResult check(String key, @Nullable Syntax chosen, byte[] value) {
        Syntax syntax = chosen == null ? Syntax.of(key) : chosen;
        String format = syntax == null ? "" : syntax.id();
        SyntaxError error = chosen == null ? Formats.BY_EXTENSION.check(key, value) : chosen.check(value);
        return error == null
                ? new SyntaxResult(format, true, 0, 0, "")
                : new SyntaxResult(format, false, error.line(), error.column(), error.reason());
    }
}

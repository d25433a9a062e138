package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.Handler;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.Streaming;
import dev.praetor.base.log.LogFormat;
import dev.praetor.base.log.LogLevels;
import dev.praetor.base.log.LogSystem;
import dev.praetor.base.reply.Reply;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * {@code GET /v1/agent/monitor}: streams the log at the requested level and format (http-api.md row 43). Lines are
 * dropped if the client is too slow. As in Consul, the agent logs the number dropped when the client disconnects.
 */
public record Monitor(LogSystem logs) implements Handler {

    private static final Logger LOG = LoggerFactory.getLogger("agent");

    @Override
    public Reply<Response> handle(Request request) {
        String name = request.parameters().text("loglevel");
        @Nullable Level level = name.isEmpty() ? Level.INFO : LogLevels.parse(name);
        if (level == null) {
            throw new HttpError(400, "Unknown log level: " + name);
        }
        LogFormat format = request.parameters().has("logjson") ? LogFormat.JSON : LogFormat.TEXT;
        return Reply.of(Response.streaming(output -> begin(output, level, format)));
    }

    private Runnable begin(Streaming.Output output, Level level, LogFormat format) {
        LongAdder dropped = new LongAdder();
        LogSystem.Attachment attachment = logs.attach(level, format, line -> {
            if (!output.offer(line)) {
                dropped.increment();
            }
        });
        return () -> {
            attachment.close();
            if (dropped.sum() > 0) {
                LOG.atWarn().addKeyValue("dropped_count", dropped.sum()).log("Dropped logs during monitor request");
            }
        };
    }
}

package dev.praetor.agent.http;

import dev.praetor.base.reply.HandOff;
import dev.praetor.base.reply.Outcome;
import dev.praetor.base.reply.Reply;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A request in progress. The response is encoded on the thread that completes the reply, or on a worker if that would
 * block an event loop. {@link LoopContext#post} then publishes it to the connection's loop. Everything else is confined
 * to that loop.
 */
final class Exchange implements Consumer<Outcome<Response>> {
    private final RequestRunner runner;
    private final LoopContext loop;
    private final Dispatcher dispatcher;
    private final Workers workers;
    private final HttpRequest request;
    private final long startNanos = System.nanoTime();

    /**
     * Whether a result that arrives on the loop now was built there, and so is small. That ends when the handler uses
     * another thread, whose large result may be ready before the handler returns. It also ends when the handler
     * returns, because a server's response of any size may then arrive on the same loop.
     */
    private boolean inline = true;

    private @Nullable Reply<Response> reply;
    private @Nullable EncodedResponse response;

    Exchange(RequestRunner runner, LoopContext loop, HttpServerContext server, HttpRequest request) {
        this.runner = runner;
        this.loop = loop;
        this.dispatcher = server.dispatcher();
        this.workers = server.workers();
        this.request = request;
    }

    HttpRequest request() {
        return request;
    }

    void start() {
        HandOff.observe(this::invoke, () -> inline = false);
        inline = false;
    }

    private void invoke() {
        Reply<Response> started = request.isSlow()
                ? workers.switchToWorker().then(now -> dispatcher.invokeWithCurrentSettings(request))
                : dispatcher.invokeWithCurrentSettings(request);
        reply = started;
        started.whenDone(this);
    }

    /** Cancels the request because the client disconnected or reset its stream. */
    void cancel() {
        if (reply != null) {
            reply.cancel();
        }
    }

    @Override
    public void accept(Outcome<Response> outcome) {
        if (Workers.isNeeded() && dispatcher.isSlowToEncode(request, outcome, loop.isCurrent() && inline)) {
            workers.execute(() -> finish(outcome));
        } else {
            finish(outcome);
        }
    }

    private void finish(Outcome<Response> outcome) {
        response = dispatcher.toResponse(request, outcome);
        if (response.stream() == null) {
            ended();
        }
        if (loop.isCurrent()) {
            deliver();
        } else {
            loop.post(this);
        }
    }

    /** Called when the response is complete or the client has disconnected. */
    void ended() {
        dispatcher.responded(request, System.nanoTime() - startNanos);
    }

    /** Called on the event loop. */
    void deliver() {
        if (response != null) {
            runner.responded(this, response);
        }
    }
}

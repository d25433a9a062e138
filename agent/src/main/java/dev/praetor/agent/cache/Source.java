package dev.praetor.agent.cache;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.request.QueryOptions;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.server.route.Answer;
import dev.praetor.server.route.Caller;
import dev.praetor.server.route.Router;
import java.time.Duration;

/**
 * Where one entry's answers come from: a question and the token that it is asked with. Immutable.
 *
 * @param filter the filter expression of the question
 */
record Source<Q, R>(Router router, Question<Q, R> question, String token, String filter) {

    /** Asks for the present state; any server may answer, as a kept answer has some age anyway. */
    Reply<Answer<R>> now() {
        return after(0, Duration.ZERO);
    }

    /** Asks for a state later than an index, and waits for it; for the present state when that is 0. */
    Reply<Answer<R>> since(long index) {
        return index == 0 ? now() : after(index, Freshness.BACKGROUND_WAIT);
    }

    private Reply<Answer<R>> after(long index, Duration wait) {
        return ask(new QueryOptions(
                token,
                index,
                wait,
                true,
                false,
                // Tells the way to servers that somebody keeps the answer and goes on asking.
                true,
                Duration.ZERO,
                Duration.ZERO,
                false,
                Duration.ZERO,
                filter,
                false));
    }

    /** Asks past the cache, with the options of one reader. */
    Reply<Cached<R>> unshared(QueryOptions options) {
        return ask(options).map(Cached::missed);
    }

    private Reply<Answer<R>> ask(QueryOptions options) {
        return router.call(question.method(), question.request().apply(options), Caller.SELF);
    }

    /** The size of the request's msgpack, which includes the token and the filter, in bytes. */
    long requestSize() {
        QueryOptions options =
                new QueryOptionsBuilder().token(token).filter(filter).build();
        return MsgpackWriter.sizeOf(
                question.request().apply(options), question.method().requestCodec());
    }

    /** The size of a response's msgpack, in bytes. */
    long sizeOf(Answer<R> answer) {
        return MsgpackWriter.sizeOf(answer.value(), question.method().replyCodec());
    }

    long indexOf(Answer<R> answer) {
        long index = question.index().applyAsLong(answer.value());
        return index == 0 ? 1 : index;
    }

    /** Names neither token nor answers. */
    @Override
    public String toString() {
        return "Source[" + question.method().name() + "]";
    }
}

package dev.praetor.server.endpoint.status;

import dev.praetor.base.reply.Reply;
import dev.praetor.server.auth.Rights;
import dev.praetor.server.endpoint.Answers;
import dev.praetor.server.route.Answer;
import dev.praetor.server.route.Nothing;
import dev.praetor.server.route.ServiceMethod;

/** Returns an empty response, to show that this server is reachable. */
public final class StatusPing implements ServiceMethod<Nothing, Nothing> {

    @Override
    public Reply<Answer<Nothing>> call(Nothing request, Rights rights) {
        return Reply.of(Answers.own(Nothing.INSTANCE));
    }
}

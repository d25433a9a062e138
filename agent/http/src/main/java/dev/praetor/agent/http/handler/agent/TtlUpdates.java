package dev.praetor.agent.http.handler.agent;

import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Request;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.local.Done;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.agentless.CheckHeartbeat;
import dev.praetor.protocol.AgentlessMethods;
import dev.praetor.protocol.auth.Permissions;

/** Updates the status of TTL checks. */
final class TtlUpdates {

    private TtlUpdates() {}

    /** Fails with 404 if the check does not exist, or 500 if it is not a TTL check. */
    static Reply<Response> update(LocalApi api, Request request, String status, String output) {
        api.parameters().rejectEnterprise(request);
        String id = request.argumentText();
        return api.write(
                request,
                api.hasCheck(id),
                AgentlessMethods.UPDATE,
                token -> new CheckHeartbeat("", id, status, output, token),
                permissions -> updateLocally(api, id, status, output, permissions));
    }

    private static Reply<Response> updateLocally(
            LocalApi api, String id, String status, String output, Permissions permissions) {
        LocalWrites.requireCheckWrite(permissions, api.check(id).check());
        Reply<Done> update = api.registrar().updateTtl(id, status, output);
        if (update == null) {
            throw new HttpError(500, "CheckID \"" + id + "\" does not have associated TTL");
        }
        return LocalApi.emptyAfter(update);
    }
}

package dev.praetor.agent;

import dev.praetor.agent.config.ComparedSettings;
import dev.praetor.agent.http.AclGuard;
import dev.praetor.agent.http.HttpError;
import dev.praetor.agent.http.Response;
import dev.praetor.agent.http.handler.agent.Reload;
import dev.praetor.base.reply.Reply;
import dev.praetor.model.settings.SettingChange;
import dev.praetor.model.settings.SettingChangeCodec;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import dev.praetor.server.clustersettings.SettingsModule;
import java.util.List;
import java.util.Map;

/**
 * {@code PUT /v1/praetor/settings/adopt}: reloads a server, and makes the cluster use its files. This is not a parameter
 * of {@code /v1/agent/reload}, because Consul would ignore that and report success.
 */
record AdoptEndpoint(AgentContext agent) {

    void register(AclGuard guard) {
        agent.routes
                .put("/v1/praetor/settings/adopt", "Reload a server and apply its files to the cluster's settings")
                .returns(SettingChange[].class)
                .handler(guard.agentWrite(guard.operatorWrite(_ -> handle())));
    }

    private Reply<Response> handle() {
        if (!agent.config.node().server()) {
            throw new HttpError(
                    400,
                    "Only a server's files can set the cluster's settings, but \""
                            + agent.config.node().name() + "\" is a client agent. Send the request to a server");
        }
        return agent.core.get().then(core -> adopt(((ServerCore) core).node().clusterSettings()));
    }

    private Reply<Response> adopt(SettingsModule settings) {
        return settings.adoption().prepare().then(before -> settings.holdEdits(() -> reloadAndAdopt(settings, before)));
    }

    private Reply<Response> reloadAndAdopt(SettingsModule settings, Map<String, String> before) {
        return new Reload(agent.blocking, agent.host.reload())
                .run()
                .then(warnings -> settings.adoption()
                        .adopt()
                        .map(after -> Reload.withWarnings(json(ComparedSettings.changes(before, after)), warnings)));
    }

    private static Response json(List<SettingChange> changes) {
        return Response.json(JsonWriter.encode(changes, Codecs.list(SettingChangeCodec.INSTANCE)));
    }
}

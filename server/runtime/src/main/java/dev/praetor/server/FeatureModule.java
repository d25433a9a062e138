package dev.praetor.server;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.feature.FeatureUsage;
import dev.praetor.protocol.FeatureMethods;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.feature.VersionGate;
import dev.praetor.server.leader.LeaderTask;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import dev.praetor.state.feature.UsedFeatures;

/** Reports and raises the cluster version. */
record FeatureModule() implements ServerModule {

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        VersionGate gate = context.versionGate();
        registry.method(
                FeatureMethods.LIST,
                (_, _) -> Reply.of(Responses.unshared(
                        gate.version().names().stream().sorted().toList())));
        registry.method(
                FeatureMethods.USED,
                (_, _) -> Reply.of(Responses.unshared(FeatureUsage.of(UsedFeatures.names(gate.snapshot())))));
        registry.method(FeatureMethods.SUPPORTED, (_, _) -> Reply.of(Responses.unshared(gate.supported())));
        registry.method(FeatureMethods.FINISH_UPGRADE, (_, _) -> gate.raise().map(Responses::unshared));
        registry.raftTask("cluster_version", _ -> new Completion(gate));
    }

    /** Stores the version at the election, instead of with the first command. That command repeats a failed attempt. */
    private record Completion(VersionGate gate) implements LeaderTask {
        @Override
        public void start(long term) {
            gate.complete().whenDone(_ -> {});
        }

        @Override
        public void stop() {}
    }
}

package dev.praetor.cli.command.tls;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.model.join.CaRotationOptions;
import dev.praetor.model.join.CaRotationOptionsCodec;
import dev.praetor.model.join.ClusterCaStatus;
import dev.praetor.model.join.ClusterCaStatusCodec;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonWriter;
import java.util.Map;

/** The requests of {@code tls ca rotate} and {@code tls ca export}. */
record ClusterCaClient(ConsulClient agent) {
    ClusterCaStatus status() throws ClientException {
        return agent.get(new Target("/v1/praetor/cluster-ca")).decode(ClusterCaStatusCodec.INSTANCE);
    }

    ClusterCaStatus rotate(CaRotationOptions options) throws ClientException {
        return agent.send(
                        "POST",
                        new Target("/v1/praetor/cluster-ca/rotate"),
                        JsonWriter.encode(options, CaRotationOptionsCodec.INSTANCE))
                .decode(ClusterCaStatusCodec.INSTANCE);
    }

    void remove(String node) throws ClientException {
        agent.put(new Target("/v1/praetor/remove"), JsonWriter.encode(Map.of("Node", node), Codecs.ANY))
                .requireSuccess();
    }
}

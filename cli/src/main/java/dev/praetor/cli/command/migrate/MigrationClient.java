package dev.praetor.cli.command.migrate;

import dev.praetor.cli.client.AgentResponse;
import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.ConsulClient;
import dev.praetor.cli.client.Target;
import dev.praetor.model.migration.MigrationOptions;
import dev.praetor.model.migration.MigrationOptionsCodec;
import dev.praetor.model.migration.MigrationStatus;
import dev.praetor.model.migration.MigrationStatusCodec;
import dev.praetor.model.migration.ResolveOptions;
import dev.praetor.model.migration.ResolveOptionsCodec;
import dev.praetor.model.wire.JsonException;
import dev.praetor.model.wire.JsonWriter;

/** Calls the migration API. Thread-safe. */
record MigrationClient(ConsulClient agent) {
    private static final String PATH = "/v1/praetor/migration";

    MigrationStatus status() throws ClientException {
        AgentResponse response = agent.get(new Target(PATH));
        if (response.status() == 404 || response.status() == 501) {
            throw new ClientException(
                    "this agent or its server runs Consul. Set -http-addr to one of the" + " new servers");
        }
        return decode(response);
    }

    /** Sends {@code run} or {@code back}, which responds when it has finished. */
    AgentResponse send(String operation, MigrationOptions options) throws ClientException {
        return agent.put(
                new Target(PATH + "/" + operation), JsonWriter.encode(options, MigrationOptionsCodec.INSTANCE));
    }

    MigrationStatus resolve(ResolveOptions options) throws ClientException {
        AgentResponse response =
                agent.put(new Target(PATH + "/resolve"), JsonWriter.encode(options, ResolveOptionsCodec.INSTANCE));
        if (response.status() == 409) {
            throw new ClientException(response.text().strip());
        }
        return decode(response);
    }

    static MigrationStatus decode(AgentResponse response) throws ClientException {
        try {
            return response.decode(MigrationStatusCodec.INSTANCE);
        } catch (JsonException e) {
            throw new ClientException("invalid response: " + e.getMessage());
        }
    }
}

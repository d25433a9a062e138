package dev.praetor.agent.http.handler.agent;

import dev.praetor.model.catalog.ExposePath;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;

/** An exposed path. Unlike the catalog, the agent always includes {@code ParsedFromCheck}. */
@GoStruct("api.ExposePath")
public record AgentExposePath(
        @OmitEmpty int listenerPort,
        @OmitEmpty String path,
        @OmitEmpty int localPathPort,
        @OmitEmpty String protocol,
        boolean parsedFromCheck) {

    static AgentExposePath of(ExposePath path) {
        return new AgentExposePath(
                path.listenerPort(), path.path(), path.localPathPort(), path.protocol(), path.parsedFromCheck());
    }
}

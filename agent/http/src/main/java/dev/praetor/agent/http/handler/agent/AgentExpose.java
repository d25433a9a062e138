package dev.praetor.agent.http.handler.agent;

import dev.praetor.model.catalog.ExposeConfig;
import dev.praetor.model.catalog.ExposePath;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The paths that an {@link AgentProxy} exposes. */
@GoStruct("api.ExposeConfig")
public record AgentExpose(
        @OmitEmpty boolean checks, @OmitEmpty @Nullable List<AgentExposePath> paths) {

    static AgentExpose of(ExposeConfig expose) {
        List<ExposePath> paths = expose.paths();
        return new AgentExpose(
                expose.checks(),
                paths == null ? null : paths.stream().map(AgentExposePath::of).toList());
    }
}

package dev.praetor.agent.local;

import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A locally registered service.
 *
 * @param service the catalog representation, without indexes
 * @param token the token for catalog registration; empty for the agent's default
 * @param given the tags of its definition, which differ from those of {@code service} if they were changed in the
 *     catalog under {@code EnableTagOverride}
 */
public record LocalService(NodeService service, String token, Origin origin, DefinedTags given) {

    /** Creates a service with the tags of its definition. */
    public LocalService(NodeService definition, String token, Origin origin) {
        this(definition, token, origin, new DefinedTags(definition.tags()));
    }

    public String id() {
        return service.id();
    }

    /** The service as it was defined. */
    public NodeService definition() {
        return tagged(given.tags());
    }

    /** Returns a copy with the catalog's tags. */
    public LocalService withTags(@Nullable List<String> tags) {
        return new LocalService(tagged(tags), token, origin, given);
    }

    private NodeService tagged(@Nullable List<String> tags) {
        return NodeServiceBuilder.from(service).tags(tags).build();
    }

    /**
     * Returns this service as the replacement of another. Tags overridden in the catalog are kept as long as the
     * definition's tags are unchanged.
     *
     * @param before the previous service with the same ID, or {@code null}
     */
    LocalService replacing(@Nullable LocalService before) {
        if (before == null
                || !before.service.enableTagOverride()
                || !service.enableTagOverride()
                || !before.given.are(given.tags())) {
            return this;
        }
        return new LocalService(tagged(before.service.tags()), token, origin, before.given);
    }

    @Override
    public String toString() {
        return "LocalService[" + service.id() + "]";
    }
}

package dev.praetor.agent.local;

import dev.praetor.model.catalog.ConnectProxyConfig;
import dev.praetor.model.catalog.NodeService;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.central.CentralConfig;
import dev.praetor.model.central.ServiceConfigResponse;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A locally registered service.
 *
 * @param service the catalog representation, without indexes
 * @param token the token for catalog registration; empty for the agent's default
 * @param definedTags the tags of its definition, which differ from those of {@code service} if they were changed in the
 *     catalog under {@code EnableTagOverride}
 * @param definedProxy the proxy settings of its definition, without central configuration
 */
public record LocalService(
        NodeService service,
        String token,
        Origin origin,
        DefinedTags definedTags,
        ConnectProxyConfig definedProxy,
        CentralStatus central) {

    /** Creates a service with the tags of its definition. */
    public LocalService(NodeService definition, String token, Origin origin) {
        this(definition, token, origin, new DefinedTags(definition.tags()), definition.proxy(), CentralStatus.UNUSED);
    }

    public String id() {
        return service.id();
    }

    /** The service as it was defined. */
    public NodeService definition() {
        return NodeServiceBuilder.from(service)
                .tags(definedTags.tags())
                .proxy(definedProxy)
                .build();
    }

    /** Returns a copy with the central defaults merged into the defined proxy settings. */
    public LocalService withDefaults(ServiceConfigResponse defaults) {
        return withProxy(CentralConfig.merge(defaults, definition()).proxy(), CentralStatus.MERGED);
    }

    /** Returns a copy with only the defined proxy settings. */
    public LocalService withoutDefaults(CentralStatus status) {
        return withProxy(definedProxy, status);
    }

    private LocalService withProxy(ConnectProxyConfig proxy, CentralStatus status) {
        return new LocalService(
                NodeServiceBuilder.from(service).proxy(proxy).build(),
                token,
                origin,
                definedTags,
                definedProxy,
                status);
    }

    /** Returns a copy with the catalog's tags. */
    public LocalService withTags(@Nullable List<String> tags) {
        return new LocalService(tagged(tags), token, origin, definedTags, definedProxy, central);
    }

    private NodeService tagged(@Nullable List<String> tags) {
        return NodeServiceBuilder.from(service).tags(tags).build();
    }

    /**
     * Returns this service as the replacement of another. Tags overridden in the catalog are kept as long as the
     * definition's tags are unchanged. So is central configuration, as long as the proxy settings are unchanged.
     *
     * @param before the previous service with the same ID, or {@code null}
     */
    LocalService replacing(@Nullable LocalService before) {
        return before == null ? this : keepingTags(before).keepingDefaults(before);
    }

    private LocalService keepingDefaults(LocalService before) {
        boolean same = before.central == CentralStatus.MERGED
                && before.definedProxy.equals(definedProxy)
                && before.service.kind().equals(service.kind())
                && before.service.service().equals(service.service())
                && before.token.equals(token);
        return same ? withProxy(before.service.proxy(), CentralStatus.MERGED) : this;
    }

    private LocalService keepingTags(LocalService before) {
        if (!before.service.enableTagOverride()
                || !service.enableTagOverride()
                || !before.definedTags.matches(definedTags.tags())) {
            return this;
        }
        return new LocalService(
                tagged(before.service.tags()), token, origin, before.definedTags, definedProxy, central);
    }

    @Override
    public String toString() {
        return "LocalService[" + service.id() + "]";
    }
}

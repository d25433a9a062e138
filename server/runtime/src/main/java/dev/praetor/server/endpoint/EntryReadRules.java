package dev.praetor.server.endpoint;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.config.EntryKind;
import org.jspecify.annotations.Nullable;

/** The permission that each kind of config entry requires for reading (http-api.md section 2.8.1). Pure. */
public final class EntryReadRules {
    private EntryReadRules() {}

    public static boolean mayRead(Authorizer permissions, EntryKind kind, String name) {
        return switch (readResource(kind)) {
            case null -> true;
            case MESH ->
                permissions.allows(Resource.MESH, Access.READ, "")
                        || kind == EntryKind.JWT_PROVIDER && permissions.allowsAny(Resource.SERVICE, Access.WRITE);
            case Resource namedResource -> permissions.allows(namedResource, Access.READ, name);
        };
    }

    /** Returns the resource that requires read access, or {@code null} if anyone can read this kind. */
    public static @Nullable Resource readResource(EntryKind kind) {
        return switch (kind) {
            case SERVICE_DEFAULTS,
                    SERVICE_ROUTER,
                    SERVICE_SPLITTER,
                    SERVICE_RESOLVER,
                    INGRESS_GATEWAY,
                    TERMINATING_GATEWAY,
                    API_GATEWAY,
                    BOUND_API_GATEWAY -> Resource.SERVICE;
            case SERVICE_INTENTIONS -> Resource.INTENTION;
            case PROXY_DEFAULTS, MESH, SAMENESS_GROUP -> null;
            case EXPORTED_SERVICES, HTTP_ROUTE, TCP_ROUTE, INLINE_CERTIFICATE, FILE_SYSTEM_CERTIFICATE, JWT_PROVIDER ->
                Resource.MESH;
        };
    }
}

package dev.praetor.interop.fault.workload;

/** A kind of object that is written in the primary datacenter and replicated to the others. */
enum SharedKind {
    ENTRY("/v1/config", "/v1/config/service-defaults", "/v1/config/service-defaults/", "Name"),
    POLICY("/v1/acl/policy", "/v1/acl/policies", "/v1/acl/policy/", "ID"),
    TOKEN("/v1/acl/token", "/v1/acl/tokens", "/v1/acl/token/", "AccessorID");

    private final String createPath;
    private final String list;
    private final String pathPrefix;
    private final String key;

    SharedKind(String createPath, String list, String pathPrefix, String key) {
        this.createPath = createPath;
        this.list = list;
        this.pathPrefix = pathPrefix;
        this.key = key;
    }

    /** Returns the path for creating an object. */
    String createPath() {
        return createPath;
    }

    /** Returns the path for listing objects. The list may omit some fields. */
    String list() {
        return list;
    }

    /** Returns the path prefix for reading or deleting an object by its {@link #key}. */
    String pathPrefix() {
        return pathPrefix;
    }

    /** Returns the name of the field that identifies an object. */
    String key() {
        return key;
    }

    /** Returns the path for updating the object that is read from {@code path}. */
    String updatePath(String path) {
        return this == ENTRY ? createPath : path;
    }

    /**
     * Returns the request body for a write.
     *
     * @param name the object's name, which stays the same across updates
     * @param text the marker text to store in the object
     */
    String body(String name, String text) {
        return switch (this) {
            case ENTRY ->
                "{\"Kind\": \"service-defaults\", \"Name\": \"%s\", \"Meta\": {\"text\": \"%s\"}}"
                        .formatted(name, text);
            case POLICY ->
                "{\"Name\": \"%1$s\", \"Description\": \"%2$s\", \"Rules\": \"key \\\"%2$s\\\" { policy = \\\"read\\\" }\"}"
                        .formatted(name, text);
            case TOKEN ->
                "{\"Description\": \"%s\", \"Policies\": [{\"Name\": \"global-management\"}]}".formatted(text);
        };
    }
}

package dev.praetor.model.acl.rule;

/**
 * A permission to check.
 *
 * @param name see {@link Authorizer#allows}
 * @param tree whether the check covers all keys under the name, as for a recursive delete
 */
public record AccessCheck(Resource resource, Access access, String name, boolean tree) {

    /**
     * Converts a client's authorization request.
     *
     * @throws IllegalArgumentException with Consul's message if the resource or access is unknown
     */
    public static AccessCheck of(ACLAuthorizationRequest request) {
        Resource resource = Resource.of(request.resource());
        if (resource == null) {
            throw new IllegalArgumentException("Invalid ACL resource requested: \"" + request.resource() + "\"");
        }
        if (resource == Resource.KEY && request.access().equals("write-prefix")) {
            return new AccessCheck(resource, Access.WRITE, request.segment(), true);
        }
        for (Access access : Access.values()) {
            if (access.text().equals(request.access()) && (access != Access.LIST || resource == Resource.KEY)) {
                return new AccessCheck(resource, access, request.segment(), false);
            }
        }
        throw new IllegalArgumentException(
                "Invalid access level for " + request.resource() + " resource: " + request.access());
    }

    public boolean isAllowedBy(Authorizer authorizer) {
        return tree ? authorizer.allowsKeyTree(name) : authorizer.allows(resource, access, name);
    }
}

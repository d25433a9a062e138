package dev.praetor.model.acl.rule;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A permission to check.
 *
 * @param name see {@link Authorizer#allows}
 * @param tree whether the check covers the keys under the name. Writing needs all of them, as for a recursive delete, and
 *     reading needs one, as for a listing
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

    /** Returns the check that a listing amounts to when it needs no permission and only omits unreadable keys. */
    public AccessCheck withoutListPolicy() {
        return access == Access.LIST ? new AccessCheck(resource, Access.READ, name, true) : this;
    }

    public boolean isAllowedBy(Authorizer authorizer) {
        if (!tree) {
            return authorizer.allows(resource, access, name);
        }
        if (access == Access.WRITE) {
            return authorizer.allowsKeyTree(name);
        }
        byte[] prefix = name.getBytes(StandardCharsets.UTF_8);
        byte[] first = authorizer.allowedNames(resource, access).firstAllowed(prefix);
        return first != null
                && first.length >= prefix.length
                && Arrays.equals(first, 0, prefix.length, prefix, 0, prefix.length);
    }
}

package dev.praetor.server.auth;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.server.route.RpcException;

/**
 * What the token of a request allows, and how a refusal names that token. Services ask it before they write, and give it to the reads that they make. Immutable;
 * any thread.
 *
 * @param authorizer decides
 * @param accessorId of the token; empty for the anonymous one
 * @param atOnce whether these rights took the place of others while the read waited: it is answered without waiting on
 */
public record Rights(Authorizer authorizer, String accessorId, boolean atOnce) {

    /** Those of everyone where access control is off. */
    public static final Rights UNLIMITED = new Rights(Authorizer.everything(), "", false);

    public Rights(Authorizer authorizer, String accessorId) {
        this(authorizer, accessorId, false);
    }

    /** The same for a read that waits no longer. */
    Rights answeringAtOnce() {
        return new Rights(authorizer, accessorId, true);
    }

    /** Whether whoever asks named a token, so that an answer says when it leaves something out (http-api.md 1.3). */
    public boolean isNamed() {
        return !accessorId.isEmpty();
    }

    public boolean allows(Resource resource, Access access, String name) {
        return authorizer.allows(resource, access, name);
    }

    /**
     * Lets a request go on that may do something.
     *
     * @throws RpcException in Consul's words when it may not (http-api.md 1.5)
     */
    public void require(Resource resource, Access access, String name) {
        if (!authorizer.allows(resource, access, name)) {
            throw refusal(resource, access, name);
        }
    }

    /** The same for a key, which need not be UTF-8. */
    public void require(Access access, Bytes key) {
        if (!authorizer.allows(Resource.KEY, access, key.array())) {
            throw refusal(Resource.KEY, access, key.toString());
        }
    }

    /** The same for a resource without names. */
    public void require(Resource resource, Access access) {
        if (!authorizer.allows(resource, access, "")) {
            throw refusal(resource, access, "");
        }
    }

    /**
     * The refusal of what these rights do not allow.
     *
     * @param name of what was to be touched; empty for resources without names and for the beginning of all keys
     */
    public RpcException refusal(Resource resource, Access access, String name) {
        return denial(resource, access, name.isEmpty() ? "" : " on \"" + name + "\"");
    }

    /** The error for a stored object whose name the token may not read. */
    public RpcException refusalOnHidden(Resource resource, Access access) {
        return denial(resource, access, " on the existing " + resource.text() + " that the request refers to");
    }

    private RpcException denial(Resource resource, Access access, String target) {
        String lacks = " lacks permission '" + resource.text() + ":" + access.text() + "'" + target;
        return new RpcException(
                isNamed()
                        ? "Permission denied: token with AccessorID '" + accessorId + "'" + lacks
                        : "Permission denied: anonymous token" + lacks
                                + ". The anonymous token is used implicitly when a request does not specify a token.");
    }
}

package dev.praetor.protocol;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Resource;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * One ACL permission that affects an RPC method, and who enforces it.
 *
 * <p>Prefer the {@code require} rules, which the server enforces before it calls the endpoint. Use {@link #check},
 * {@link #filter} and {@link #redact} where only the endpoint can decide; {@code PermissionsTableTest} verifies that it
 * does.
 *
 * @param <Q> the method's request type
 */
public sealed interface PermissionRule<Q> {

    Resource resource();

    Access access();

    /**
     * Enforced by the server.
     *
     * @param condition selects the requests that need the permission
     * @param name extracts the name of the resource; empty for resources without names
     * @param plainError whether a denial is just "Permission denied", without the missing permission
     */
    record Required<Q>(
            Resource resource, Access access, Predicate<Q> condition, Function<Q, String> name, boolean plainError)
            implements PermissionRule<Q> {}

    /** Enforced by the server, on a KV key, which need not be valid UTF-8. */
    record RequiredOnKey<Q>(Access access, Function<Q, Bytes> key) implements PermissionRule<Q> {

        @Override
        public Resource resource() {
            return Resource.KEY;
        }
    }

    /** Enforced by the endpoint, which rejects the request. */
    record Checked<Q>(Resource resource, Access access) implements PermissionRule<Q> {}

    /** Enforced by the endpoint, which omits or redacts parts of the response. */
    record Filtered<Q>(Resource resource, Access access) implements PermissionRule<Q> {}

    /** Requires a permission on a resource without names, such as {@code operator:read}. */
    static <Q> PermissionRule<Q> require(Resource resource, Access access) {
        return require(resource, access, _ -> "");
    }

    /** Requires a permission on a name from the request. */
    static <Q> PermissionRule<Q> require(Resource resource, Access access, Function<Q, String> name) {
        return new Required<>(resource, access, _ -> true, name, false);
    }

    /** Requires a permission on a resource without names, but only for matching requests. */
    static <Q> PermissionRule<Q> requireIf(Predicate<Q> condition, Resource resource, Access access) {
        return new Required<>(resource, access, condition, _ -> "", false);
    }

    /** Requires a permission on a name from the request, where Consul's error does not name the permission. */
    static <Q> PermissionRule<Q> requireWithPlainError(Resource resource, Access access, Function<Q, String> name) {
        return new Required<>(resource, access, _ -> true, name, true);
    }

    /** Requires a permission on a KV key from the request. */
    static <Q> PermissionRule<Q> requireOnKey(Access access, Function<Q, Bytes> key) {
        return new RequiredOnKey<>(access, key);
    }

    /**
     * Declares that the endpoint checks a permission itself, because the check depends on stored objects or on the
     * server's configuration, or must follow validation of the request.
     */
    static <Q> PermissionRule<Q> check(Resource resource, Access access) {
        return new Checked<>(resource, access);
    }

    /** Declares that the endpoint omits results that the token cannot read. */
    static <Q> PermissionRule<Q> filter(Resource resource) {
        return new Filtered<>(resource, Access.READ);
    }

    /** Declares that the endpoint redacts secrets unless the token has a permission. */
    static <Q> PermissionRule<Q> redact(Resource resource, Access access) {
        return new Filtered<>(resource, access);
    }
}

package dev.praetor.model.acl.rule;

import dev.praetor.base.Digests;
import java.security.MessageDigest;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes access decisions for a set of permissions (semantics.md 11.2 and 11.3). Two authorizers are equal if they allow
 * the same things. Immutable.
 *
 * <p>An exact rule takes precedence, then the longest prefix rule, then the default. A decision is linear in the length
 * of the name and does not allocate.
 */
public final class Authorizer {

    /** The wildcard that stands for the intentions of all services. */
    private static final String ALL_INTENTIONS = "*";

    private static final Authorizer EVERYTHING = everyResource(Level.WRITE);
    private static final Authorizer NOTHING = of(List.of(), false);
    private static final Authorizer BY_DEFAULT = of(List.of(), true);

    private final Map<Resource, RuleTree> trees;
    private final int hash;

    /** Computed on first use. Concurrent callers compute equal strings. */
    private @Nullable String fingerprint;

    private Authorizer(Map<Resource, RuleTree> trees) {
        this.trees = trees;
        this.hash = trees.hashCode();
    }

    /**
     * Combines policies. If several have a rule for the same name, deny wins, otherwise the higher level. {@link
     * WeakRules} has the exceptions.
     *
     * @param allowByDefault whether to allow access that no rule covers; {@link Resource#ACL} always requires a rule
     */
    public static Authorizer of(Collection<RuleSet> policies, boolean allowByDefault) {
        Map<Resource, RuleTreeBuilder> rules = new EnumMap<>(Resource.class);
        for (Resource resource : Resource.values()) {
            rules.put(resource, new RuleTreeBuilder());
        }
        for (RuleSet policy : WeakRules.resolve(List.copyOf(policies))) {
            for (Rule rule : policy.rules()) {
                of(rules, rule.resource()).add(rule.isPrefix(), rule.name(), rule.level());
            }
        }
        of(rules, Resource.INTENTION).addIntentions(of(rules, Resource.SERVICE));
        Map<Resource, RuleTree> trees = new EnumMap<>(Resource.class);
        rules.forEach((resource, resourceRules) -> {
            boolean inheritsOperator =
                    resourceRules.isEmpty() && (resource == Resource.MESH || resource == Resource.PEERING);
            RuleTreeBuilder effective = inheritsOperator ? of(rules, Resource.OPERATOR) : resourceRules;
            trees.put(resource, effective.build(allowByDefault && resource != Resource.ACL ? Level.WRITE : Level.DENY));
        });
        return new Authorizer(trees);
    }

    /** Returns the permissions of the global-management policy, which allows everything. */
    public static Authorizer everything() {
        return EVERYTHING;
    }

    /** Returns the permissions of an empty rule set with a default policy of deny. */
    public static Authorizer nothing() {
        return NOTHING;
    }

    /**
     * Returns the permissions of an empty rule set with a default policy of allow: everything except
     * {@link Resource#ACL}, which snapshots also require.
     */
    public static Authorizer byDefault() {
        return BY_DEFAULT;
    }

    private static Authorizer everyResource(Level level) {
        Map<Resource, RuleTree> trees = new EnumMap<>(Resource.class);
        for (Resource resource : Resource.values()) {
            trees.put(resource, RuleTree.of(level));
        }
        return new Authorizer(trees);
    }

    /**
     * Returns whether the access is allowed.
     *
     * @param name the node, key, service, event or query name; for a session, its node; for an intention, its
     *     destination service; empty for unnamed resources. Reading the intentions of {@code *} requires read access to
     *     those of any service, and writing them requires write access to those of all services.
     */
    public boolean allows(Resource resource, Access access, String name) {
        if (resource == Resource.INTENTION && name.equals(ALL_INTENTIONS)) {
            return access == Access.READ ? allowsAny(resource, access) : allowsAll(resource, access);
        }
        return access.isGrantedBy(tree(resource).level(name));
    }

    /** Returns whether the access is allowed on a binary name, such as a key, which need not be UTF-8. */
    public boolean allows(Resource resource, Access access, byte[] name) {
        return access.isGrantedBy(tree(resource).level(name));
    }

    /**
     * Returns whether all keys under a prefix are writable, including keys that do not exist yet. A recursive delete
     * requires this.
     */
    public boolean allowsKeyTree(String prefix) {
        return Access.WRITE.isGrantedBy(tree(Resource.KEY).lowestBelow(prefix));
    }

    /** Like {@link #allowsKeyTree(String)}, for a binary prefix that need not be UTF-8. */
    public boolean allowsKeyTree(byte[] prefix) {
        return Access.WRITE.isGrantedBy(tree(Resource.KEY).lowestBelow(prefix));
    }

    /** Returns whether the access is allowed on every possible name that starts with a prefix. */
    public boolean allowsBelow(Resource resource, Access access, byte[] prefix) {
        return access.isGrantedBy(tree(resource).lowestBelow(prefix));
    }

    /** Returns whether the access is allowed on every possible name. */
    public boolean allowsAll(Resource resource, Access access) {
        return access.isGrantedBy(tree(resource).lowest());
    }

    /** Returns whether the access is allowed on at least one possible name. */
    public boolean allowsAny(Resource resource, Access access) {
        return access.isGrantedBy(tree(resource).highest());
    }

    /**
     * Returns all names on which the access is allowed. Each call recomputes them, in time linear in the size of the
     * rules.
     */
    public AllowedNames allowedNames(Resource resource, Access access) {
        return AllowedNames.of(tree(resource), access);
    }

    /** Returns whether another authorizer allows everything that this one does. */
    public boolean isWithin(Authorizer other) {
        return Stream.of(Resource.values())
                .allMatch(resource -> Stream.of(Access.values())
                        .allMatch(access ->
                                allowedNames(resource, access).isWithin(other.allowedNames(resource, access))));
    }

    /** Returns a digest that is the same for equal authorizers, in every process. */
    public String fingerprint() {
        String known = fingerprint;
        if (known == null) {
            MessageDigest digest = Digests.sha256();
            trees.values().forEach(tree -> tree.addTo(digest));
            known = HexFormat.of().formatHex(digest.digest(), 0, 16);
            fingerprint = known;
        }
        return known;
    }

    /** Estimates the heap usage, for caches that are bounded in bytes. */
    public long retainedBytes() {
        long bytes = 128;
        for (RuleTree tree : trees.values()) {
            bytes += tree.retainedBytes();
        }
        return bytes;
    }

    private RuleTree tree(Resource resource) {
        return of(trees, resource);
    }

    /** The map has an entry for every resource. */
    private static <T> T of(Map<Resource, T> parts, Resource resource) {
        return Objects.requireNonNull(parts.get(resource));
    }

    @Override
    public boolean equals(Object other) {
        return this == other
                || (other instanceof Authorizer authorizer
                        && hash == authorizer.hash
                        && trees.equals(authorizer.trees));
    }

    @Override
    public int hashCode() {
        return hash;
    }
}

package dev.praetor.model.acl.rule;

import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * What a set of rights allows (semantics.md 11.2 and 11.3). Two are equal when they allow the same. Immutable, for any thread.
 *
 * <p>The rule for exactly a name counts, else that for its longest prefix, else the default. A decision takes a time that grows with the length of the name
 * only, and allocates nothing.
 */
public final class Authorizer {

    /** What requests call the intentions of all services. */
    private static final String ALL_INTENTIONS = "*";

    private static final Authorizer EVERYTHING = everyResource(Level.WRITE);
    private static final Authorizer NOTHING = of(List.of(), false);
    private static final Authorizer BY_DEFAULT = of(List.of(), true);

    private final Map<Resource, RuleTree> trees;
    private final int hash;

    private Authorizer(Map<Resource, RuleTree> trees) {
        this.trees = trees;
        this.hash = trees.hashCode();
    }

    /**
     * The rights that policies give together. Where several have a rule for the same name, a denial wins, else the higher level.
     *
     * @param allowByDefault whether that is allowed which no rule is about, but for {@link Resource#ACL}, which always takes a rule
     */
    public static Authorizer of(Collection<RuleSet> policies, boolean allowByDefault) {
        Map<Resource, RuleTreeBuilder> rules = new EnumMap<>(Resource.class);
        for (Resource resource : Resource.values()) {
            rules.put(resource, new RuleTreeBuilder());
        }
        for (RuleSet policy : policies) {
            for (Rule rule : policy.rules()) {
                of(rules, rule.resource()).add(rule.isPrefix(), rule.name(), rule.level());
            }
        }
        of(rules, Resource.INTENTION).addIntentions(of(rules, Resource.SERVICE));
        Map<Resource, RuleTree> trees = new EnumMap<>(Resource.class);
        rules.forEach((resource, own) -> {
            boolean likeOperator = own.isEmpty() && (resource == Resource.MESH || resource == Resource.PEERING);
            RuleTreeBuilder that = likeOperator ? of(rules, Resource.OPERATOR) : own;
            trees.put(resource, that.build(allowByDefault && resource != Resource.ACL ? Level.WRITE : Level.DENY));
        });
        return new Authorizer(trees);
    }

    /** The rights of the policy global-management: everything. */
    public static Authorizer everything() {
        return EVERYTHING;
    }

    /** The rights without any rule where the default is to deny: none. */
    public static Authorizer nothing() {
        return NOTHING;
    }

    /** The rights without any rule where the default is to allow: everything but {@link Resource#ACL}, on which snapshots depend too. */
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
     * Whether a request may go on.
     *
     * @param name of the node, key, service, event or query; of a session, its node's; of an intention, that of the service it leads to. The empty text
     *     for a resource without names. To read the intentions of {@code *} takes the right to read those of any service, to write them that of all.
     */
    public boolean allows(Resource resource, Access access, String name) {
        if (resource == Resource.INTENTION && name.equals(ALL_INTENTIONS)) {
            return access == Access.READ ? allowsAny(resource, access) : allowsAll(resource, access);
        }
        return access.isGrantedBy(tree(resource).level(name));
    }

    /** The same for a name in bytes, such as that of a key, which need not be UTF-8. */
    public boolean allows(Resource resource, Access access, byte[] name) {
        return access.isGrantedBy(tree(resource).level(name));
    }

    /** Whether all keys that begin with a prefix may be written, such as nobody has yet among them: what a recursive delete takes. */
    public boolean allowsKeyTree(String prefix) {
        return Access.WRITE.isGrantedBy(tree(Resource.KEY).lowestBelow(prefix));
    }

    /** The same for a prefix in bytes, which need not be UTF-8. */
    public boolean allowsKeyTree(byte[] prefix) {
        return Access.WRITE.isGrantedBy(tree(Resource.KEY).lowestBelow(prefix));
    }

    /** Whether the access is allowed on every name, such as nobody has yet among them. */
    public boolean allowsAll(Resource resource, Access access) {
        return access.isGrantedBy(tree(resource).lowest());
    }

    /** Whether the access is allowed on at least one name, be it one that nobody has yet. */
    public boolean allowsAny(Resource resource, Access access) {
        return access.isGrantedBy(tree(resource).highest());
    }

    /** All names on which the access is allowed. Made anew by each call, in a time that grows with the rules. */
    public AllowedNames allowedNames(Resource resource, Access access) {
        return AllowedNames.of(tree(resource), access);
    }

    /** An estimate of the heap that this authorizer takes, for caches that are bounded in bytes. */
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

    /** Every resource has its part. */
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

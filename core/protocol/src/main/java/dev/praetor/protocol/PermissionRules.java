package dev.praetor.protocol;

import java.util.ArrayList;
import java.util.List;

/**
 * The ACL permissions that affect calls to one RPC method.
 *
 * @param rules in the order in which the server enforces them
 */
public record PermissionRules<Q>(List<PermissionRule<Q>> rules) {

    public PermissionRules {
        rules = List.copyOf(rules);
    }

    /** For a method that is public, carries its own credentials, or acts only on the caller's token. */
    public static <Q> PermissionRules<Q> none() {
        return new PermissionRules<>(List.of());
    }

    @SafeVarargs
    public static <Q> PermissionRules<Q> of(PermissionRule<Q> first, PermissionRule<Q>... others) {
        List<PermissionRule<Q>> rules = new ArrayList<>();
        rules.add(first);
        for (PermissionRule<Q> rule : others) {
            rules.add(rule);
        }
        return new PermissionRules<>(rules);
    }
}

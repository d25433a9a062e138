package dev.praetor.model.acl.rule;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests authorization decisions (semantics.md 11.2 and 11.3). */
class AuthorizerTest {

    private static Authorizer defaultDeny(String... policies) {
        return Authorizer.of(parse(policies), false);
    }

    private static Authorizer defaultAllow(String... policies) {
        return Authorizer.of(parse(policies), true);
    }

    private static List<RuleSet> parse(String... policies) {
        List<RuleSet> parsed = new ArrayList<>();
        for (String policy : policies) {
            try {
                parsed.add(RuleSet.parse(policy));
            } catch (RulesException error) {
                throw new AssertionError(policy, error);
            }
        }
        return parsed;
    }

    @Test
    void exactRuleWinsOverLongestPrefix() {
        Authorizer authorizer = defaultDeny("""
            key_prefix "" { policy = "read" }
            key_prefix "app/" { policy = "write" }
            key "app/secret" { policy = "deny" }
            """);
        assertThat(authorizer.allows(Resource.KEY, Access.READ, "other")).isTrue();
        assertThat(authorizer.allows(Resource.KEY, Access.WRITE, "other")).isFalse();
        assertThat(authorizer.allows(Resource.KEY, Access.WRITE, "app/one")).isTrue();
        assertThat(authorizer.allows(Resource.KEY, Access.READ, "app/secret")).isFalse();
        assertThat(authorizer.allows(Resource.KEY, Access.WRITE, "app/secret2")).isTrue();
        assertThat(authorizer.allows(Resource.NODE, Access.READ, "other")).isFalse();
    }

    @Test
    void denyWinsOverOtherPoliciesOtherwiseTheHigherLevel() {
        assertThat(defaultDeny("key \"a\" { policy = \"write\" }", "key \"a\" { policy = \"deny\" }")
                        .allows(Resource.KEY, Access.READ, "a"))
                .isFalse();
        Authorizer lists = defaultDeny("key \"a\" { policy = \"read\" }", "key \"a\" { policy = \"list\" }");
        assertThat(lists.allows(Resource.KEY, Access.LIST, "a")).isTrue();
        assertThat(lists.allows(Resource.KEY, Access.WRITE, "a")).isFalse();
    }

    @Test
    void aclResourceIsNeverAllowedByDefault() {
        assertThat(Authorizer.byDefault().allows(Resource.ACL, Access.READ, "")).isFalse();
        assertThat(Authorizer.byDefault().allows(Resource.OPERATOR, Access.WRITE, ""))
                .isTrue();
        assertThat(Authorizer.everything().allows(Resource.ACL, Access.WRITE, ""))
                .isTrue();
        assertThat(defaultAllow("acl = \"read\"").allows(Resource.ACL, Access.READ, ""))
                .isTrue();
        assertThat(Authorizer.nothing().allows(Resource.KEY, Access.READ, "a")).isFalse();
    }

    @Test
    void meshAndPeeringFallBackToOperator() {
        Authorizer authorizer = defaultAllow("operator = \"read\" mesh = \"write\"");
        assertThat(authorizer.allows(Resource.MESH, Access.WRITE, "")).isTrue();
        assertThat(authorizer.allows(Resource.PEERING, Access.WRITE, "")).isFalse();
        assertThat(authorizer.allows(Resource.PEERING, Access.READ, "")).isTrue();
        assertThat(authorizer.allows(Resource.KEYRING, Access.WRITE, "")).isTrue();
    }

    @Test
    void intentionsFollowTheRuleOfTheirService() {
        Authorizer authorizer = defaultDeny("service \"a\" { policy = \"write\" }", """
            service "b" { policy = "deny" intentions = "write" }
            """);
        assertThat(authorizer.allows(Resource.INTENTION, Access.READ, "a")).isTrue();
        assertThat(authorizer.allows(Resource.INTENTION, Access.WRITE, "a")).isFalse();
        assertThat(authorizer.allows(Resource.INTENTION, Access.WRITE, "b")).isTrue();
        assertThat(authorizer.allows(Resource.INTENTION, Access.READ, "c")).isFalse();
    }

    @Test
    void wildcardIntentionsNeedAnyReadAndAllWrite() {
        Authorizer some = defaultDeny("service \"a\" { policy = \"read\" intentions = \"write\" }");
        assertThat(some.allows(Resource.INTENTION, Access.READ, "*")).isTrue();
        assertThat(some.allows(Resource.INTENTION, Access.WRITE, "*")).isFalse();
        assertThat(defaultAllow("service \"a\" { policy = \"read\" intentions = \"write\" }")
                        .allows(Resource.INTENTION, Access.WRITE, "*"))
                .isTrue();
    }

    @Test
    void keyTreeIsWritableOnlyIfEveryKeyIs() {
        Authorizer authorizer = defaultDeny("""
            key_prefix "a/" { policy = "write" }
            key "a/b/locked" { policy = "read" }
            """);
        assertThat(authorizer.allowsKeyTree("a/")).isFalse();
        assertThat(authorizer.allowsKeyTree("a/b")).isFalse();
        assertThat(authorizer.allowsKeyTree("a/b/locked")).isFalse();
        assertThat(authorizer.allowsKeyTree("a/b/locked2")).isTrue();
        assertThat(authorizer.allowsKeyTree("a/c")).isTrue();
        assertThat(authorizer.allowsKeyTree("a")).isFalse();
        assertThat(defaultDeny("key \"a\" { policy = \"write\" }").allowsKeyTree("a"))
                .isFalse();
    }

    @Test
    void allowsAllAndAnyCoverEveryPossibleName() {
        Authorizer authorizer = defaultDeny("node_prefix \"\" { policy = \"read\" } node \"a\" { policy = \"write\" }");
        assertThat(authorizer.allowsAll(Resource.NODE, Access.READ)).isTrue();
        assertThat(authorizer.allowsAll(Resource.NODE, Access.WRITE)).isFalse();
        assertThat(authorizer.allowsAny(Resource.NODE, Access.WRITE)).isTrue();
        assertThat(authorizer.allowsAny(Resource.SERVICE, Access.READ)).isFalse();
    }

    @Test
    void namesAreComparedByTheirBytes() {
        Authorizer authorizer = defaultDeny("key_prefix \"é\" { policy = \"read\" } key \"😀\" { policy = \"read\" }");
        assertThat(authorizer.allows(Resource.KEY, Access.READ, "éa")).isTrue();
        assertThat(authorizer.allows(Resource.KEY, Access.READ, "è")).isFalse();
        assertThat(authorizer.allows(Resource.KEY, Access.READ, "😀")).isTrue();
        assertThat(authorizer.allows(Resource.KEY, Access.READ, "😁")).isFalse();
        assertThat(authorizer.allows(Resource.KEY, Access.READ, "éa".getBytes(StandardCharsets.UTF_8)))
                .isTrue();
        assertThat(authorizer.allows(Resource.KEY, Access.READ, new byte[] {(byte) 0xc3}))
                .isFalse();
    }

    @Test
    void equivalentPoliciesGiveEqualAuthorizers() {
        Authorizer one = defaultDeny("key_prefix \"a\" { policy = \"read\" }", "node \"x\" { policy = \"write\" }");
        Authorizer other = defaultDeny("""
            node "x" { policy = "write" }
            node "y" { policy = "deny" }
            key "ab" { policy = "read" }
            key_prefix "a" { policy = "read" }
            """);
        assertThat(one).isEqualTo(other).hasSameHashCodeAs(other);
        assertThat(one).isNotEqualTo(defaultDeny("key_prefix \"a\" { policy = \"list\" }"));
        assertThat(defaultDeny()).isEqualTo(Authorizer.nothing());
    }
}

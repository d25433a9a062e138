package dev.praetor.model.acl.rule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the authorizer with a naive model on random policies. Set the seed with {@code -Dpraetor.seed=N}. */
@Tag("slow")
class AuthorizerModelTest {

    private final long seed = Seed.VALUE;

    private static Authorizer authorizer(NaiveAuthorizer naive) throws RulesException {
        List<RuleSet> policies = new ArrayList<>();
        for (String text : naive.ruleSources()) {
            policies.add(RuleSet.parse(text));
        }
        return Authorizer.of(policies, naive.allowByDefault());
    }

    @Test
    void matchesTheNaiveModel() throws RulesException {
        Random random = new Random(seed);
        for (int round = 0; round < 200; round++) {
            NaiveAuthorizer naive = NaiveAuthorizer.random(random);
            Authorizer authorizer = authorizer(naive);
            for (Resource resource : Resource.values()) {
                for (Access access : Access.values()) {
                    String description =
                            "seed %d round %d: %s:%s with %s".formatted(seed, round, resource, access, naive);
                    checkNames(authorizer, naive, resource, access, description);
                }
            }
        }
    }

    private static void checkNames(
            Authorizer authorizer, NaiveAuthorizer naive, Resource resource, Access access, String description) {
        int allowed = 0;
        for (String name : NaiveAuthorizer.NAMES) {
            boolean expected = naive.allows(resource, access, name);
            allowed += expected ? 1 : 0;
            if (authorizer.allows(resource, access, name) != expected
                    || authorizer.allows(resource, access, name.getBytes(StandardCharsets.UTF_8)) != expected) {
                throw new AssertionError(description + " on '" + name + "' should be " + expected);
            }
        }
        assertThat(authorizer.allowsAny(resource, access)).as(description).isEqualTo(allowed > 0);
        assertThat(authorizer.allowsAll(resource, access))
                .as(description)
                .isEqualTo(allowed == NaiveAuthorizer.NAMES.size());
    }

    @Test
    void findsTheNextAllowedName() throws RulesException {
        Random random = new Random(seed);
        // Also extend each name with the lowest byte, and with characters below and above all those in rules.
        List<byte[]> names = NaiveAuthorizer.NAMES.stream()
                .flatMap(name -> Stream.of(name, name + "\0", name + "A", name + "\uffff"))
                .map(name -> name.getBytes(StandardCharsets.UTF_8))
                .sorted(Arrays::compareUnsigned)
                .toList();
        for (int round = 0; round < 200; round++) {
            NaiveAuthorizer naive = NaiveAuthorizer.random(random);
            Authorizer authorizer = authorizer(naive);
            for (Access access : Access.values()) {
                AllowedNames allowed = authorizer.allowedNames(Resource.KEY, access);
                byte[] expected = null;
                for (byte[] name : names.reversed()) {
                    expected = authorizer.allows(Resource.KEY, access, name) ? name : expected;
                    byte[] found = allowed.firstAllowed(name);
                    assertThat(found == null || authorizer.allows(Resource.KEY, access, found))
                            .isTrue();
                    assertThat(names.stream()
                                    .filter(each -> found != null && Arrays.compareUnsigned(each, found) >= 0)
                                    .findFirst()
                                    .orElse(null))
                            .as(
                                    "seed %d round %d: %s from '%s' with %s",
                                    seed, round, access, new String(name, StandardCharsets.UTF_8), naive)
                            .isEqualTo(expected);
                }
            }
        }
    }

    @Test
    void allowsAKeyTreeWhenAllItsKeysMayBeWritten() throws RulesException {
        Random random = new Random(seed);
        for (int round = 0; round < 200; round++) {
            NaiveAuthorizer naive = NaiveAuthorizer.random(random);
            Authorizer authorizer = authorizer(naive);
            for (String prefix : NaiveAuthorizer.NAMES) {
                boolean expected = NaiveAuthorizer.NAMES.stream()
                        .filter(name -> name.startsWith(prefix))
                        .allMatch(name -> naive.allows(Resource.KEY, Access.WRITE, name));
                assertThat(authorizer.allowsKeyTree(prefix))
                        .as("seed %d round %d: '%s' with %s", seed, round, prefix, naive)
                        .isEqualTo(expected)
                        .isEqualTo(authorizer.allowsKeyTree(prefix.getBytes(StandardCharsets.UTF_8)));
            }
        }
    }

    @Test
    void equivalentAuthorizersAreEqual() throws RulesException {
        Random random = new Random(seed);
        int equal = 0;
        for (int round = 0; round < 1_000; round++) {
            NaiveAuthorizer one = smallPolicy(random);
            NaiveAuthorizer other = smallPolicy(random);
            boolean expected = NaiveAuthorizer.NAMES.stream()
                    .allMatch(name -> allSame(one, other, Resource.KEY, name)
                            && allSame(one, other, Resource.SERVICE, name)
                            && allSame(one, other, Resource.INTENTION, name));
            equal += expected ? 1 : 0;
            assertThat(authorizer(one).equals(authorizer(other)))
                    .as("seed %d round %d: %s and %s", seed, round, one, other)
                    .isEqualTo(expected);
            if (expected) {
                assertThat(authorizer(one)).hasSameHashCodeAs(authorizer(other));
            }
        }
        assertThat(equal).isPositive();
    }

    private static NaiveAuthorizer smallPolicy(Random random) {
        List<NaiveAuthorizer.Line> lines = NaiveAuthorizer.random(random).policies().stream()
                .flatMap(List::stream)
                .filter(line -> line.resource() == Resource.KEY || line.resource() == Resource.SERVICE)
                .limit(2)
                .toList();
        return new NaiveAuthorizer(List.of(lines), false);
    }

    private static boolean allSame(NaiveAuthorizer one, NaiveAuthorizer other, Resource resource, String name) {
        for (Access access : Access.values()) {
            if (one.allows(resource, access, name) != other.allows(resource, access, name)) {
                return false;
            }
        }
        return true;
    }
}

package dev.praetor.model.intention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.build.Seed;
import dev.praetor.model.config.intention.IntentionHTTPPermission;
import dev.praetor.model.config.intention.IntentionPermission;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntry;
import dev.praetor.model.config.intention.ServiceIntentionsConfigEntryBuilder;
import dev.praetor.model.config.intention.SourceIntention;
import dev.praetor.model.config.intention.SourceIntentionBuilder;
import dev.praetor.model.config.rule.EntryRules;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Covers semantics.md rows 12.6 and 12.7. Set the seed with {@code -Dpraetor.seed=N}. */
class IntentionsTest {

    private static final List<String> NAMES = List.of("a", "b", "c", "*");

    private final long seed = Seed.VALUE;

    private static SourceIntentionBuilder source(String name, String action) {
        return new SourceIntentionBuilder().name(name).action(action);
    }

    private static ServiceIntentionsConfigEntry entry(String destination, List<SourceIntention> sources) {
        return (ServiceIntentionsConfigEntry) EntryRules.validate(new ServiceIntentionsConfigEntryBuilder()
                .name(destination)
                .sources(sources)
                .build());
    }

    /** The reference model: tries name pairs from most to least specific, without using precedence numbers. */
    private static boolean expected(Map<List<String>, String> actions, String source, String destination) {
        for (List<String> pair : List.of(
                List.of(source, destination), List.of("*", destination), List.of(source, "*"), List.of("*", "*"))) {
            String action = actions.get(pair);
            if (action != null) {
                return action.equals("allow");
            }
        }
        return false;
    }

    @Test
    void mostSpecificIntentionWins() {
        Random random = new Random(seed);
        for (int round = 0; round < 500; round++) {
            Map<List<String>, String> actions = new HashMap<>();
            List<Intention> all = new ArrayList<>();
            for (String destination : NAMES) {
                List<SourceIntention> sources = new ArrayList<>();
                for (String name : NAMES) {
                    if (random.nextInt(3) == 0) {
                        String action = random.nextBoolean() ? "allow" : "deny";
                        actions.put(List.of(name, destination), action);
                        sources.add(source(name, action).build());
                    }
                }
                // Intentions for peer services do not affect local services.
                sources.add(source("a", random.nextBoolean() ? "allow" : "deny")
                        .peer("other")
                        .build());
                Collections.shuffle(sources, random);
                all.addAll(Intentions.of(entry(destination, sources)));
            }
            for (String source : List.of("a", "b", "unknown", "*")) {
                for (String destination : List.of("a", "c", "unknown")) {
                    List<Intention> matching = all.stream()
                            .filter(each -> Intentions.matches(each.destinationName(), destination))
                            .sorted(Intentions.ORDER)
                            .toList();
                    assertThat(Intentions.isAllowed(matching, source, false))
                            .as("seed %d, round %d: %s to %s by %s", seed, round, source, destination, actions)
                            .isEqualTo(expected(actions, source, destination));
                }
            }
        }
    }

    @Test
    void defaultAppliesWithoutIntentions() {
        assertThat(Intentions.isAllowed(List.of(), "a", true)).isTrue();
        assertThat(Intentions.isAllowed(List.of(), "a", false)).isFalse();
    }

    @Test
    void permissionsDoNotAllowTheConnection() {
        IntentionPermission all =
                new IntentionPermission("allow", new IntentionHTTPPermission("", "/", "", null, null), null);
        List<Intention> matching = Intentions.of(
                entry("b", List.of(source("a", "").permissions(List.of(all)).build())));
        assertThat(Intentions.isAllowed(matching, "a", true)).isFalse();
        assertThat(Intentions.isAllowed(matching, "c", true)).isTrue();
    }

    @Test
    void equalPrecedenceSortsByName() {
        List<Intention> all = new ArrayList<>(Intentions.of(entry(
                "z",
                List.of(
                        source("*", "deny").build(),
                        source("b", "deny").build(),
                        source("a", "deny").peer("other").build(),
                        source("a", "deny").build()))));
        all.addAll(Intentions.of(entry(
                "*", List.of(source("*", "deny").build(), source("a", "deny").build()))));
        all.addAll(Intentions.of(entry("y", List.of(source("a", "deny").build()))));
        assertThat(all.stream().sorted(Intentions.ORDER))
                .extracting(each -> each.precedence() + " " + each.sourcePeer() + " " + each.sourceName() + " "
                        + each.destinationName())
                .containsExactly("9  a y", "9  a z", "9  b z", "9 other a z", "8  * z", "6  a *", "5  * *");
    }

    /** The expected hash comes from Consul 1.21.4. */
    @Test
    void legacyHashMatchesConsul() {
        SourceIntention created = source("a", "allow")
                .precedence(9)
                .type("consul")
                .legacyId("8b996f84-6b4b-761c-1dae-25ed74d20caa")
                .build();
        Intention intention = Intentions.of(new ServiceIntentionsConfigEntryBuilder()
                        .name("b")
                        .sources(List.of(created))
                        .build())
                .getFirst();
        assertThat(intention.hash())
                .isEqualTo(Bytes.wrap(Base64.getDecoder().decode("g3ppMkirdn1teJJJw72sC1//Q2oeCc+rSGWjOPvKVG0=")));
    }
}

package dev.praetor.state.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.base.Bytes;
import dev.praetor.build.Seed;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.acl.rule.RuleSet;
import dev.praetor.model.acl.rule.RulesException;
import dev.praetor.model.search.SearchMatch;
import dev.praetor.state.Machine;
import dev.praetor.state.RandomCommands;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.command.Command;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SearchTest {

    private static final int ROUNDS = 100;
    private static final List<String> TEXTS = List.of(
            "a",
            "b",
            "ta",
            "T1",
            "web",
            "v1",
            "10.0.0.1",
            "0.1:1",
            "one",
            "aaaa",
            "s",
            "/b",
            "beta",
            "lead",
            "v1 web",
            "b a",
            "web beta",
            "aplha",
            "nothing");
    private static final Search.Bounds WIDE = new Search.Bounds(1_000, 1_000);

    private final long seed = Seed.VALUE;
    private final Random random = new Random(seed);

    private StateSnapshot randomState(int round) {
        Machine machine = new Machine();
        RandomCommands commands = new RandomCommands(seed * ROUNDS + round);
        for (int index = 1; index <= 150; index++) {
            Command command = commands.next(index);
            machine.apply(command.type(), command.request());
        }
        return machine.snapshot();
    }

    private Authorizer randomAuthorizer() throws RulesException {
        if (random.nextInt(4) == 0) {
            return Authorizer.everything();
        }
        StringBuilder rules = new StringBuilder();
        for (int count = random.nextInt(12); count > 0; count--) {
            switch (random.nextInt(4)) {
                case 0 -> addRule(rules, "node", RandomCommands.NODES);
                case 1 -> addRule(rules, "service", RandomCommands.SERVICES);
                case 2 -> addRule(rules, "session", RandomCommands.NODES);
                default -> addRule(rules, "key", RandomCommands.KEYS);
            }
        }
        return Authorizer.of(List.of(RuleSet.parse(rules.toString())), random.nextBoolean());
    }

    private void addRule(StringBuilder rules, String resource, List<String> names) {
        String name = names.get(random.nextInt(names.size()));
        boolean exact = random.nextBoolean();
        rules.append(resource)
                .append(exact ? " \"" : "_prefix \"")
                .append(exact ? name : name.substring(0, Math.min(name.length(), random.nextInt(3))))
                .append("\" { policy = \"")
                .append(random.nextBoolean() ? "read" : "deny")
                .append("\" }\n");
    }

    private static SearchQuery request(String text, int limit, String after) {
        return SearchQuery.of(text, List.of(), limit, after);
    }

    private static String describe(SearchMatch match) {
        return switch (match.kind()) {
            case "instance" -> "instance " + match.name() + " " + match.node() + " " + match.id();
            case "session" -> "session " + match.id();
            default -> match.kind() + " " + match.name();
        };
    }

    private static List<String> describe(Search.Result result) {
        return Objects.requireNonNull(result.response().matches()).stream()
                .map(SearchTest::describe)
                .toList();
    }

    @Test
    void returnsBestMatchesFirst() throws RulesException {
        for (int round = 0; round < ROUNDS; round++) {
            StateSnapshot state = randomState(round);
            Authorizer authorizer = randomAuthorizer();
            for (String text : TEXTS) {
                List<String> expected = new NaiveSearch(state, text, authorizer).matches();
                Search.Result all = Search.run(state, request(text, 1_000, ""), authorizer, Access.READ, WIDE);
                assertThat(describe(all))
                        .as("seed %d round %d: %s", seed, round, text)
                        .isEqualTo(expected);
                assertThat(all.response().next()).isEmpty();
            }
        }
    }

    @Test
    void paginationFindsTheSameMatches() throws RulesException {
        for (int round = 0; round < ROUNDS; round++) {
            StateSnapshot state = randomState(round);
            Authorizer authorizer = randomAuthorizer();
            Search.Bounds bounds = new Search.Bounds(1 + random.nextInt(20), 1 + random.nextInt(20));
            int limit = 1 + random.nextInt(5);
            for (String text : TEXTS) {
                List<String> found = new ArrayList<>();
                long searched = 0;
                String next = "";
                do {
                    Search.Result page = Search.run(state, request(text, limit, next), authorizer, Access.READ, bounds);
                    assertThat(describe(page)).hasSizeLessThanOrEqualTo(limit);
                    found.addAll(describe(page));
                    searched += page.response().searched();
                    next = page.response().next();
                    checkVisible(ScanRange.parse(next), authorizer);
                } while (!next.isEmpty());
                assertThat(found)
                        .as("seed %d round %d: %s, %d at a time", seed, round, text, limit)
                        .containsExactlyInAnyOrderElementsOf(new NaiveSearch(state, text, authorizer).matches());
                assertThat(searched)
                        .isEqualTo(Search.run(state, request(text, 1, ""), authorizer, Access.READ, WIDE)
                                .response()
                                .searched());
            }
        }
    }

    /** Clients can decode the cursor, so it must not reveal hidden names. */
    private static void checkVisible(ScanRange range, Authorizer authorizer) {
        ScanPosition position = range.from();
        if (position.kind() == SearchCategory.KEY || position.kind() == SearchCategory.VALUE) {
            String key = new String(position.row().array(), 1, position.row().length() - 1, StandardCharsets.UTF_8);
            assertThat(authorizer.allows(Resource.KEY, Access.READ, key))
                    .as(key)
                    .isTrue();
        }
    }

    @Test
    void showsAnExcerptAroundTheMatch() {
        Machine machine = new Machine();
        machine.key("set", "long", "é".repeat(100) + " colour " + "ü".repeat(100));
        machine.key("set", "short", "a colour");
        machine.key("set", "binary", "x");
        assertThat(Search.run(machine.snapshot(), request("Colour", 10, ""), Authorizer.everything(), Access.READ, WIDE)
                        .response()
                        .matches())
                .extracting(SearchMatch::text)
                .containsExactly("…" + "é".repeat(29) + " colour " + "ü".repeat(43) + "…", "a colour");
    }

    private static List<String> search(Machine machine, String text) {
        Search.Result result =
                Search.run(machine.snapshot(), request(text, 10, ""), Authorizer.everything(), Access.READ, WIDE);
        return Objects.requireNonNull(result.response().matches()).stream()
                .map(match -> (describe(match) + " " + match.text()).strip())
                .toList();
    }

    @Test
    void findsWordsInAnyOrderAndRanksTyposLast() {
        Machine machine = new Machine();
        machine.key("set", "config/payment-api/settings", "x");
        machine.key("set", "config/payments-api/settings", "pool size");
        machine.key("set", "config/search/settings", "size of the pool");
        assertThat(search(machine, " settings  payments-api"))
                .containsExactly("key config/payments-api/settings", "key config/payment-api/settings");
        assertThat(search(machine, "serach pool")).containsExactly("value config/search/settings size of the pool");
        assertThat(search(machine, "pool size")).hasSize(2);
        assertThat(search(machine, "\"pool size\"")).containsExactly("value config/payments-api/settings pool size");
        assertThat(search(machine, "\"serach\"")).isEmpty();
        assertThat(search(machine, "s e t t i n g s")).hasSizeGreaterThan(2);
        assertThat(search(machine, "s e t t i n g s s"))
                .as("nine words are one phrase")
                .isEmpty();
    }

    @Test
    void omitsTheExcerptOfASecret() {
        Machine machine = new Machine();
        machine.key("set", "db/password", "hunter2");
        machine.key("set", "db/settings", "password = " + "x".repeat(100) + "hunter2");
        assertThat(search(machine, "hunter")).containsExactly("value db/password", "value db/settings");
    }

    @Test
    void parsesOrRejectsCorruptCursors() {
        byte[] encoded = Base64.getUrlDecoder()
                .decode(new ScanRange(
                                new ScanPosition(SearchCategory.KEY, Bytes.of("abc")),
                                new ScanPosition(SearchCategory.VALUE, Bytes.of("abc")),
                                new ScanRange.Ranked(
                                        MatchQuality.WORD, new ScanPosition(SearchCategory.KEY, Bytes.of("abc"))))
                        .text());
        for (int round = 0; round < 20_000; round++) {
            byte[] corrupt = encoded.clone();
            for (int count = random.nextInt(4); count >= 0; count--) {
                corrupt[random.nextInt(corrupt.length)] = (byte) random.nextInt();
            }
            String text = Base64.getUrlEncoder().encodeToString(corrupt);
            try {
                assertThat(ScanRange.parse(text)).isNotNull();
            } catch (IllegalArgumentException rejected) {
                assertThat(rejected).hasMessageContaining(text);
            }
        }
        assertThatThrownBy(() -> ScanRange.parse("€")).isInstanceOf(IllegalArgumentException.class);
    }
}

package dev.praetor.server.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.RuleSet;
import dev.praetor.model.acl.rule.RulesException;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.kv.DirEntryBuilder;
import dev.praetor.model.kv.KVSRequest;
import dev.praetor.model.kv.KeyRule;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.server.admission.PrefixLedger;
import dev.praetor.server.admission.StoreUsage;
import dev.praetor.state.command.Command;
import dev.praetor.state.machine.StateMachine;
import dev.praetor.state.modules.MessageType;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyChecksTest {

    private final StateMachine machine = new StateMachine(0, failure -> {
        throw new AssertionError(failure);
    });
    private final PrefixLedger ledger = new PrefixLedger();
    private final InvalidValues values = new InvalidValues();
    private long index;

    private void set(String key, String value) {
        DirEntryBuilder entry = new DirEntryBuilder().key(Bytes.of(key)).value(Bytes.of(value));
        machine.apply(
                ++index, new Command(MessageType.KVS, new KVSRequest("", "set", entry.build(), new WriteRequest(""))));
    }

    /** For a token that may read only {@code shop/}. */
    private KeyChecks checks() throws RulesException {
        RuleSet rules = RuleSet.parse("key_prefix \"shop/\" { policy = \"read\" }");
        return new KeyChecks(machine.snapshot(), Authorizer.of(List.of(rules), false), false);
    }

    private String report() throws RulesException {
        return String.join(
                "\n",
                checks().rules(ledger, values).stream()
                        .map(Observation::message)
                        .toList());
    }

    @Test
    void namesOnlyTheInvalidKeysThatTheTokenMayRead() throws RulesException {
        set("private/secret.json", "{");
        set("shop/a.yml", "a: 1\na: 2");
        set("shop/raw/b.json", "{");
        assertThat(report()).isEmpty();

        ledger.configure(
                List.of(
                        new KeyRule(Bytes.EMPTY, true, 0, List.of()),
                        new KeyRule(Bytes.of("shop/raw/"), false, 100, List.of())),
                machine::snapshot);

        assertThat(report())
                .contains("The prefix \"shop/raw/\" uses ", "A key that this token may not list has invalid syntax")
                .contains("The key \"shop/a.yml\" has invalid YAML at line 2, column 1")
                .doesNotContain("secret", "b.json");
    }

    @Test
    void searchesALargeStoreInPartsAndRemembersWhatItFound() throws RulesException {
        set("shop/a.json", "{");
        set("shop/b.properties", "x".repeat(InvalidValues.MAX_BYTES));
        set("shop/c.json", "{");
        ledger.configure(List.of(new KeyRule(Bytes.of("shop/"), true, 0, List.of())), machine::snapshot);

        assertThat(report()).contains("a.json", "run doctor again").doesNotContain("c.json");
        assertThat(report()).contains("a.json", "c.json").doesNotContain("run doctor again");
        set("shop/c.json", "{}");
        assertThat(report()).contains("a.json").doesNotContain("c.json");
    }

    @Test
    void namesTheLargestPrefixesOfAStoreThatIsNearlyFull() throws RulesException {
        set("private/a", "x".repeat(200_000));
        set("shop", "small");
        set("shop/a", "x".repeat(300_000));
        set("shop/b/c", "x".repeat(300_000));

        assertThat(checks().store(new StoreUsage(800_000, 1_000_000, "s1")).message())
                .endsWith("The largest prefixes are \"shop/\" (60%), one that this token may not list (20%)");
        assertThat(checks().store(new StoreUsage(800_000, 2_000_000, "s1")).message())
                .doesNotContain("largest");
    }
}

package dev.praetor.agent.stream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.CheckServiceNodeCodec;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class InstanceInternerTest {

    private final InstanceInterner interner = new InstanceInterner();

    private static CheckServiceNode decode(String json) {
        return JsonReader.decode(
                json.getBytes(StandardCharsets.UTF_8), CheckServiceNodeCodec.INSTANCE, JsonMode.LENIENT);
    }

    private static CheckServiceNode instance(String node, String id, String status) {
        return decode("""
            {"Node": {"Node": "%1$s", "Meta": {"zone": "a"}},
             "Service": {"ID": "%2$s", "Service": "web", "Tags": ["http"], "Meta": {"version": "1"}},
             "Checks": [{"Node": "%1$s", "CheckID": "c", "ServiceID": "%2$s", "Status": "%3$s"}]}
            """.formatted(node, id, status));
    }

    @Test
    void aCheckUpdateSharesTheNodeAndTheService() {
        CheckServiceNode before = interner.intern(instance("n", "web-1", "passing"));
        CheckServiceNode after = interner.intern(instance("n", "web-1", "critical"));

        assertThat(after).isEqualTo(instance("n", "web-1", "critical"));
        assertThat(after.node()).isSameAs(before.node());
        assertThat(after.service()).isSameAs(before.service());
    }

    @Test
    void instancesShareTheFieldsInWhichTheyAgree() {
        CheckServiceNode first = interner.intern(instance("n", "web-1", "passing"));
        CheckServiceNode second = interner.intern(instance("n", "web-2", "passing"));

        assertThat(second).isEqualTo(instance("n", "web-2", "passing"));
        assertThat(second.service().tags()).isSameAs(first.service().tags());
        assertThat(second.service().meta()).isSameAs(first.service().meta());
    }

    /** "Aa" and "BB" have the same hash code, and so do null and an empty map. */
    @Test
    void keepsDifferentPartsWithTheSameHashApart() {
        List<CheckServiceNode> instances = List.of(
                instance("Aa", "Aa", "passing"),
                instance("BB", "BB", "passing"),
                decode("{\"Node\": {\"Meta\": {}}, \"Service\": {\"Meta\": {}}, \"Checks\": []}"),
                decode("{\"Node\": {}, \"Service\": {}}"),
                decode("{}"));

        assertThat(instances.stream().map(interner::intern)).containsExactlyElementsOf(instances);
    }
}

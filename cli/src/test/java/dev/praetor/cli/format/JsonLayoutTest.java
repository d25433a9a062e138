package dev.praetor.cli.format;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.base.json.JsonTree;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class JsonLayoutTest {

    private static final JsonLayout LAYOUT = JsonLayout.ofStrings("ID")
            .optional("Tags")
            .optional("Parts", JsonLayout.ofStrings("Name"))
            .list("Rows", JsonLayout.ofStrings("Name"))
            .with(0, "Index");

    private static String applyLayout(String json) {
        Object tree = JsonTree.parse(json.getBytes(StandardCharsets.UTF_8));
        return new String(IndentedJson.compact(LAYOUT.of(Fields.object(tree))), StandardCharsets.UTF_8);
    }

    @Test
    void ordersFieldsAndDropsOthers() {
        assertThat(applyLayout("{\"Index\":18446744073709551615,\"Other\":1,\"Tags\":[\"a\"],\"ID\":\"x\"}"))
                .isEqualTo("{\"ID\":\"x\",\"Tags\":[\"a\"],\"Rows\":null,\"Index\":18446744073709551615}");
    }

    @Test
    void omitsEmptyOptionalFields() {
        for (String empty : new String[] {"null", "\"\"", "[]", "0", "false"}) {
            assertThat(applyLayout("{\"Tags\":" + empty + "}")).isEqualTo("{\"ID\":\"\",\"Rows\":null,\"Index\":0}");
        }
    }

    @Test
    void matchesNestedFieldsCaseInsensitively() {
        assertThat(applyLayout("{\"parts\":{\"name\":\"n\",\"x\":1},\"Rows\":[{\"NAME\":\"r\"},{}]}"))
                .isEqualTo(
                        "{\"ID\":\"\",\"Parts\":{\"Name\":\"n\"},\"Rows\":[{\"Name\":\"r\"},{\"Name\":\"\"}],\"Index\":0}");
    }
}

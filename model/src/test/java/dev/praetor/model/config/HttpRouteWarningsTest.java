package dev.praetor.model.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.config.batch.HttpRouteWarnings;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpRouteWarningsTest {

    private static List<String> warnings(String rules) {
        String json = ("{'Kind': 'http-route', 'Name': 'r', 'Rules': [" + rules + "]}").replace('\'', '"');
        return HttpRouteWarnings.of(EntryReader.read(
                JsonReader.decode(json.getBytes(StandardCharsets.UTF_8), Codecs.ANY, JsonMode.LENIENT)));
    }

    @Test
    void warnsOfAZeroWeightBesideAPositiveOne() {
        assertThat(warnings("{'Services': [{'Name': 'a', 'Weight': 1}, {'Name': 'b', 'Weight': 0}]}"))
                .singleElement()
                .asString()
                .startsWith("Rules[0]: service \"b\" gets traffic");
        assertThat(warnings("{'Services': [{'Name': 'a'}, {'Name': 'b'}]}")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "prefix,'',exact,'',1",
        "prefix,'',prefix,GET,1",
        "exact,get,exact,GET,1",
        "exact,'',prefix,'',0",
        "prefix,GET,exact,'',0",
        "prefix,GET,prefix,PUT,0"
    })
    void warnsOfAMatchThatAnEarlierRuleShadows(
            String first, String firstMethod, String second, String secondMethod, int count) {
        String rule = "{'Matches': [{'Path': {'Match': '%s', 'Value': '/a'}, 'Method': '%s'}]}";

        assertThat(warnings(rule.formatted(first, firstMethod) + "," + rule.formatted(second, secondMethod)))
                .hasSize(count)
                .allMatch(
                        warning -> warning.startsWith("Rules[1]: the match of \"/a\" is never used, because Rules[0]"));
    }
}

package dev.praetor.model.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.model.config.batch.HttpRouteWarnings;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.gateway.HTTPRouteConfigEntry;
import dev.praetor.model.config.gateway.HTTPRouteRule;
import dev.praetor.model.config.gateway.HTTPService;
import dev.praetor.model.config.rule.EntryRules;
import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.JsonMode;
import dev.praetor.model.wire.JsonReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpRouteWarningsTest {

    private static List<String> warnings(String rules) {
        return HttpRouteWarnings.of(route(rules));
    }

    private static ConfigEntry route(String rules) {
        String json = ("{'Kind': 'http-route', 'Name': 'r', 'Rules': [" + rules + "]}").replace('\'', '"');
        return EntryReader.read(JsonReader.decode(json.getBytes(StandardCharsets.UTF_8), Codecs.ANY, JsonMode.LENIENT));
    }

    @ParameterizedTest
    @CsvSource({"1,0,1,0,0", "null,3,1,3,0", "null,0,1,0,0", "null,null,1,1,0", "0,0,1,1,2", "-1,2,1,2,1"})
    void warnsOfEachWeightThatIsNotStoredAsWritten(
            String first, String second, int firstStored, int secondStored, int count) {
        String rule = "{'Services': [{'Name': 'a', 'Weight': %s}, {'Name': 'b', 'Weight': %s}]}"
                .formatted(first, second)
                .replace(", 'Weight': null", "");

        HTTPRouteConfigEntry stored = (HTTPRouteConfigEntry) EntryRules.validate(route(rule));

        assertThat(stored.rules())
                .flatExtracting(HTTPRouteRule::services)
                .extracting(HTTPService::weight)
                .containsExactly(firstStored, secondStored);
        assertThat(warnings(rule)).hasSize(count).allMatch(warning -> warning.contains("counts as 1"));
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

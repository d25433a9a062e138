package dev.praetor.agent.wan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WanTagsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # address | tagged addresses                                  | in an HTTP response
        10.0.0.1  | wan=192.0.2.1 lan_ipv4=10.0.0.1 wan_ipv4=10.0.0.1 | 192.0.2.1
        10.0.0.1  | wan=api.test lan_ipv4=10.0.0.1 wan_ipv4=10.0.0.1  | api.test
        fd00::1   | wan=2001:db8::1 lan_ipv6=fd00::1 wan_ipv6=fd00::1 | 2001:db8::1
        10.0.0.1  | wan=192.0.2.1 wan_ipv4=192.0.2.4                  | 192.0.2.4
        10.0.0.1  | wan= wan_ipv4=10.0.0.1                            | 10.0.0.1
        fd00::1   | wan=fd00::1 wan_ipv6=fd00::1 wan_ipv4=192.0.2.4   | fd00::1
        """)
    void anExplicitWanTagBeatsADerivedOne(String address, String tags, String expected) {
        Map<String, String> tagged = Stream.of(tags.split(" "))
                .map(tag -> tag.split("=", 2))
                .collect(Collectors.toMap(tag -> tag[0], tag -> tag[1]));

        assertThat(WanTags.of(WanTags.inNode(tagged), address).preferred()).isEqualTo(expected);
    }
}

package dev.praetor.agent.http.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Verified against Consul 1.21.4. */
class ContentTypesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a.js | '' | text/javascript; charset=utf-8
        a.min.CSS | '' | text/css; charset=utf-8
        icon.svg | '' | image/svg+xml
        a.js.LICENSE.txt | '' | text/plain; charset=utf-8
        callback | ' <!DOCTYPE html><html>' | text/html; charset=utf-8
        notes | hello | text/plain; charset=utf-8
        a.zzz | '\0a' | application/octet-stream
        """)
    void detectsByNameThenByContent(String name, String content, String type) {
        byte[] bytes = content.getBytes(StandardCharsets.UTF_8);
        assertThat(ContentTypes.of(name, bytes)).isEqualTo(type);
    }
}

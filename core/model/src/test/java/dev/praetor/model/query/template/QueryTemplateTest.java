package dev.praetor.model.query.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.model.query.PreparedQuery;
import dev.praetor.model.query.PreparedQueryBuilder;
import dev.praetor.model.query.QueryFailoverOptions;
import dev.praetor.model.query.QueryFailoverTarget;
import dev.praetor.model.query.QueryTemplateOptions;
import dev.praetor.model.query.ServiceQuery;
import dev.praetor.model.query.ServiceQueryBuilder;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class QueryTemplateTest {

    private static final QueryTemplateOptions OPTIONS =
            new QueryTemplateOptions(QueryTemplateOptions.NAME_PREFIX_MATCH, "^t-(.)(.*)$", false);

    private static PreparedQuery query(QueryTemplateOptions options, ServiceQuery service) {
        return new PreparedQueryBuilder()
                .name("t-")
                .template(options)
                .service(service)
                .build();
    }

    private static String message(PreparedQuery query) {
        try {
            assertThat(QueryTemplate.compile(query)).isNotNull();
            return "no error";
        } catch (TemplateException rejected) {
            return rejected.message();
        }
    }

    static Stream<String> recorded() throws IOException {
        try (BufferedReader file = new BufferedReader(new InputStreamReader(
                Objects.requireNonNull(QueryTemplateTest.class.getResourceAsStream("values.txt")),
                StandardCharsets.UTF_8))) {
            return file.lines().filter(line -> !line.startsWith("#")).toList().stream();
        }
    }

    @ParameterizedTest
    @MethodSource("recorded")
    void rendersLikeConsul(String line) {
        String[] parts = line.split(" => ", 2);
        PreparedQuery query =
                query(OPTIONS, new ServiceQueryBuilder().service(parts[0]).build());
        if (parts[1].startsWith("! ")) {
            // Compilation test-renders the template's own name; none of these errors depends on the name.
            assertThat(message(query)).endsWith("'" + parts[0] + "' in Service.Service: " + parts[1].substring(2));
            return;
        }
        assertThat(QueryTemplate.compile(query).render("t-ab", "").service().service())
                .isEqualTo(parts[1]);
    }

    @Test
    void rendersEveryServiceField() {
        ServiceQuery service = new ServiceQueryBuilder()
                .service("${match(1)}")
                .failover(new QueryFailoverOptions(
                        0, List.of("dc-${match(1)}"), List.of(new QueryFailoverTarget("p${match(1)}", "${match(2)}"))))
                .ignoreCheckIds(List.of("c-${name.suffix}"))
                .near("${agent.segment}")
                .tags(List.of("${match(9)}", "x"))
                .nodeMeta(Map.of("a", "${match(1)}"))
                .serviceMeta(Map.of("b", "${match(2)}"))
                .peer("${match(2)}")
                .build();
        assertThat(QueryTemplate.compile(query(OPTIONS, service))
                        .render("t-ab", "seg")
                        .service())
                .isEqualTo(new ServiceQueryBuilder()
                        .service("a")
                        .failover(new QueryFailoverOptions(
                                0, List.of("dc-a"), List.of(new QueryFailoverTarget("pa", "b"))))
                        .ignoreCheckIds(List.of("c-ab"))
                        .near("seg")
                        .tags(List.of("", "x"))
                        .nodeMeta(Map.of("a", "a"))
                        .serviceMeta(Map.of("b", "b"))
                        .peer("b")
                        .build());
    }

    @Test
    void removesEmptyTagsWhenAsked() {
        QueryTemplateOptions options = new QueryTemplateOptions(QueryTemplateOptions.NAME_PREFIX_MATCH, "", true);
        ServiceQuery service = new ServiceQueryBuilder()
                .service("s")
                .tags(List.of("${match(1)}", "x"))
                .build();
        assertThat(QueryTemplate.compile(query(options, service))
                        .render("t-ab", "")
                        .service()
                        .tags())
                .isEqualTo(List.of("x"));
        assertThat(QueryTemplate.compile(query(options, new ServiceQueryBuilder().build()))
                        .render("t-ab", "")
                        .service()
                        .tags())
                .isEqualTo(List.of());
    }

    @Test
    void errorsNameTheInvalidField() {
        ServiceQuery service = new ServiceQueryBuilder()
                .service("s")
                .tags(List.of("a", "${x}"))
                .build();
        assertThat(message(query(OPTIONS, service)))
                .isEqualTo("Bad evaluation for '${x}' in Service.Tags[1]: 1:3: unknown variable accessed: x");
        assertThat(message(query(new QueryTemplateOptions("nope", "", false), service)))
                .isEqualTo("Bad Template.Type 'nope'");
        assertThat(message(
                        query(new QueryTemplateOptions(QueryTemplateOptions.NAME_PREFIX_MATCH, "(", false), service)))
                .isEqualTo("Bad Regexp: error parsing regexp: missing closing ): `(`");
    }

    @Test
    void limitsNestingDepth() {
        for (String text :
                List.of("(".repeat(50_000), "-".repeat(50_000), "1" + "+1".repeat(50_000), "\"${".repeat(50_000))) {
            PreparedQuery query = query(
                    OPTIONS,
                    new ServiceQueryBuilder().service("${" + text + "}").build());
            assertThatThrownBy(() -> QueryTemplate.compile(query)).isInstanceOf(TemplateException.class);
        }
    }
}

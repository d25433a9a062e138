package dev.praetor.model.query.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.praetor.model.query.PreparedQueryBuilder;
import dev.praetor.model.query.QueryTemplateOptions;
import dev.praetor.model.query.ServiceQueryBuilder;
import java.util.Collections;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

final class TemplateLimitsTest {

    private static QueryTemplate compile(String name, String regexp, List<String> tags) {
        return QueryTemplate.compile(new PreparedQueryBuilder()
                .name(name)
                .template(new QueryTemplateOptions(QueryTemplateOptions.NAME_PREFIX_MATCH, regexp, false))
                .service(new ServiceQueryBuilder().service("web").tags(tags).build())
                .build());
    }

    private static void assertOverLimit(ThrowingCallable call, String message) {
        assertThatExceptionOfType(TemplateException.class)
                .isThrownBy(call)
                .withMessageContaining(message)
                .matches(TemplateException::isOverLimit);
    }

    @Test
    void boundsNamesWhenWritingAndWhenExecuting() {
        QueryTemplate template = compile("n".repeat(1_024), "", List.of("${name.full}"));

        assertThat(template.render("n".repeat(1_024), "").service().tags()).containsExactly("n".repeat(1_024));
        assertOverLimit(
                () -> template.render("n".repeat(1_025), ""),
                "Query name has 1025 characters, but templates allow at most 1024");
        assertOverLimit(() -> template.render("n", "s".repeat(1_025)), "Segment has 1025 characters");
        assertOverLimit(() -> compile("n".repeat(1_025), "", List.of()), "Query name has 1025 characters");
    }

    @Test
    void boundsTheInsertedTextAcrossAllFields() {
        for (String expression : List.of("${name.full}", "${match(0)}", "${\"${name.suffix}\" == \"\"}")) {
            QueryTemplate template = compile("", ".*", Collections.nCopies(128, expression));

            assertThat(template.render("n".repeat(512), "").service().tags()).hasSize(128);
            assertOverLimit(() -> template.render("n".repeat(513), ""), "may insert at most 65536 characters");
        }
        assertOverLimit(
                () -> compile("n".repeat(1_000), "", List.of("${name.full}".repeat(100))), "may insert at most 65536");
    }

    @Test
    void boundsTheSourceBeforeParsingIt() {
        assertOverLimit(() -> compile("n", "", List.of("${name.full}".repeat(30_000))), "too large at Service.Tags[0]");
        assertOverLimit(
                () -> compile("n", "", Collections.nCopies(20_000, "${1}")), "too large at Service.Tags[16384]");
    }

    @Test
    void boundsCapturingGroups() {
        assertThat(compile("", "(a*)".repeat(100), List.of("${match(1)}"))
                        .render("aa", "")
                        .service()
                        .tags())
                .containsExactly("aa");
        assertOverLimit(() -> compile("n", "(a*)".repeat(3_000) + "b", List.of()), "too many capturing groups (3000)");
    }
}

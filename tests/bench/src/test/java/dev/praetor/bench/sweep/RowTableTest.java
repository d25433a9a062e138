package dev.praetor.bench.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.bench.sweep.Step.Phase;
import dev.praetor.bench.sweep.Step.Verb;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RowTableTest {

    @Test
    void parsesRowsAndMacros() {
        RowTable table = RowTable.parse("""
            # A comment.
            change
              PUT /v1/kv/a one
                two -> index=ModifyIndex

            read | 20 5 | change | praetor only
              once x3 retry @client as wide GET /v1/kv/a
            # Another comment.
              GET /v1/catalog/nodes Node != "a" => node-1 -> all
            """);

        assertThat(table.macro("change"))
                .containsExactly(new Step(
                        Phase.MEASURED,
                        "1",
                        false,
                        "server",
                        "root",
                        Verb.PUT,
                        "/v1/kv/a",
                        "one two",
                        "",
                        "index",
                        "ModifyIndex"));
        assertThat(table.rows())
                .containsExactly(new Row(
                        "read",
                        20,
                        5,
                        Set.of(Row.Flag.PRAETOR_ONLY),
                        List.of(
                                new Step(
                                        Phase.BEFORE, "1", false, "server", "root", Verb.USE, "change", "", "", "", ""),
                                new Step(Phase.ONCE, "3", true, "client", "wide", Verb.GET, "/v1/kv/a", "", "", "", ""),
                                new Step(
                                        Phase.MEASURED,
                                        "1",
                                        false,
                                        "server",
                                        "app",
                                        Verb.GET,
                                        "/v1/catalog/nodes",
                                        "Node != \"a\"",
                                        "node-1",
                                        "all",
                                        ""))));
    }

    @Test
    void rejectsUnknownMacrosAndInvalidSteps() {
        assertThatThrownBy(() -> RowTable.parse("row | 1\n  USE nothing")).hasMessage("unknown macro: nothing");
        assertThatThrownBy(() -> RowTable.parse("row | 1\n  get /v1/kv")).hasMessage("invalid step: get /v1/kv");
    }

    @Test
    void expandsRepetitionsButNotTheValuesOfVariables() {
        Variables variables = new Variables(Size.SMALL);
        variables.beginCall(7);
        variables.set("raw", "<<2 ${n}>>");

        assertThat(variables.expand("[<<${queries} #-${n},>>] ${raw} ${match(1)}"))
                .isEqualTo("[0-7,1-7,2-7,3-7,4-7] <<2 ${n}>> ${match(1)}");
    }

    @Test
    void repeatsSeveralLinesOfAFile() {
        assertThat(new Variables(Size.SMALL).expand("<<2 a#\nb#\n>>")).isEqualTo("a0\nb0\na1\nb1\n");
    }

    @Test
    void everyTableHasASetupAndDistinctRowsThatMeasureSomething() throws IOException {
        for (String name : Sweep.TABLES) {
            RowTable table = RowTable.load(name);
            assertThat(table.macro("setup")).isNotEmpty();
            assertThat(table.rows())
                    .isNotEmpty()
                    .allSatisfy(row -> assertThat(row.steps(Phase.MEASURED)).isNotEmpty());
            assertThat(table.rows()).extracting(Row::name).doesNotHaveDuplicates();
        }
    }
}

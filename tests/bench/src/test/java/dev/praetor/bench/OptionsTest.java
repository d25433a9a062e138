package dev.praetor.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.bench.scenario.HeartbeatFleet;
import dev.praetor.bench.scenario.Production;
import dev.praetor.bench.sweep.Size;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class OptionsTest {

    private static Options parse(String arguments) {
        return Options.parse(List.of(arguments.split(" ", -1)));
    }

    @Test
    void selectsScenariosByGroupOrName() {
        assertThat(Main.selected(parse("-scenarios=production,propagation,sweep/ui,migration/30mb ./praetor consul")))
                .containsOnlyKeys(
                        "production/small",
                        "production/large",
                        "propagation/changes",
                        "propagation/instances",
                        "sweep/ui",
                        "migration/30mb");
    }

    @Test
    void rejectsUnknownScenariosAndOptions() {
        assertThatThrownBy(() -> Main.selected(parse("-scenarios=put ./praetor")))
                .hasMessage("unknown scenario: put");
        assertThatThrownBy(() -> parse("./praetor")).hasMessage("-scenarios is required");
        assertThatThrownBy(() -> parse("-scenarios=start -sec=1 ./praetor")).hasMessage("unknown option: -sec=1");
    }

    @Test
    void productionWarmsUpForOneMinute() {
        assertThat(parse("-scenarios=production -seconds=7 ./praetor").production())
                .isEqualTo(
                        new Production.Settings(Duration.ofMinutes(1), Duration.ofSeconds(7), 1, OptionalInt.empty()));
    }

    @Test
    void fleetTakesItsSizeAndLimit() {
        assertThat(parse("-scenarios=fleet -agents=2000 -limit=90 ./praetor").fleet())
                .isEqualTo(new HeartbeatFleet.Settings(2000, Duration.ofSeconds(20), Duration.ofSeconds(90)));
        assertThatThrownBy(() -> parse("-scenarios=fleet -agents=3 ./praetor"))
                .hasMessage("-agents must be at least 50");
    }

    @Test
    void sweepTakesItsSizeAndRows() {
        Options options = parse("-scenarios=sweep -size=large -only=^kv|dc=dc2 ./praetor");
        assertThat(options.sweep().size()).isEqualTo(Size.LARGE);
        assertThat(options.sweep().only()).hasToString("^kv|dc=dc2");
        assertThatThrownBy(() -> parse("-scenarios=sweep -size=huge ./praetor"))
                .hasMessage("-size must be small or large, not huge");
    }

    @Test
    void acceptsOnlyPositiveRunsAndRates() {
        Options options = parse("-scenarios=production -runs=3 -rate=50 ./praetor");
        assertThat(options.runs()).isEqualTo(3);
        assertThat(options.production().rate()).hasValue(50);
        for (String option : List.of("-runs", "-rate")) {
            assertThatThrownBy(() -> parse("-scenarios=production " + option + "=0 ./praetor"))
                    .hasMessage(option + " must be at least 1");
        }
    }

    @Test
    void numbersExecutablesWithTheSameName() {
        assertThat(parse("-scenarios=start new/praetor old/praetor").names())
                .containsExactly("praetor (1)", "praetor (2)");
        assertThat(parse("-scenarios=start ./praetor bin/consul").names()).containsExactly("praetor", "consul");
    }

    @Test
    void usageNamesEveryScenario() {
        assertThat(Main.all(parse("-scenarios=migration ./praetor consul")).keySet())
                .allSatisfy(name -> assertThat(Options.USAGE).containsPattern("(?<![-\\w])" + name + "(?![-\\w])"));
    }
}

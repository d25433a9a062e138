package dev.praetor.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.praetor.bench.scenario.HeartbeatFleet;
import dev.praetor.bench.scenario.Load;
import dev.praetor.bench.scenario.Production;
import dev.praetor.bench.scenario.Propagation;
import dev.praetor.bench.scenario.Scenario;
import dev.praetor.bench.scenario.Scenarios;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class OptionsTest {

    @Test
    void selectsScenariosByGroupOrName() {
        Options group = Options.parse(List.of("-scenarios=costly,kv-get", "./praetor"));
        assertThat(group.isSelected("costly/filter")).isTrue();
        assertThat(group.isSelected("kv-get")).isTrue();
        assertThat(group.isSelected("kv-put")).isFalse();

        Options one = Options.parse(List.of("-scenarios=costly/filter", "./praetor"));
        assertThat(one.isSelected("costly/filter")).isTrue();
        assertThat(one.isSelected("costly/key-path")).isFalse();
    }

    @Test
    void largeScenariosRunOnlyIfNamed() {
        Options all = Options.parse(List.of("./praetor"));
        assertThat(List.of("peering-50", "gateway-routes-50")).allMatch(all::isSelected);
        assertThat(List.of("mesh-3000", "peering-1000", "gateway-routes-1000")).noneMatch(all::isSelected);
        assertThat(Options.parse(List.of("-scenarios=peering-1000", "./praetor"))
                        .isSelected("peering-1000"))
                .isTrue();
    }

    @Test
    void churnRunsOnlyIfNamed() {
        assertThat(Options.parse(List.of("./praetor")).isSelected("churn")).isFalse();
        assertThat(Options.parse(List.of("-scenarios=churn", "./praetor")).isSelected("churn"))
                .isTrue();
    }

    @Test
    void productionRunsOnlyIfNamedAndWarmsUpForOneMinute() {
        Options all = Options.parse(List.of("./praetor"));
        assertThat(Production.values()).noneMatch(each -> all.isSelected(each.label()));

        Options named = Options.parse(List.of("-scenarios=production", "-seconds=7", "./praetor"));
        assertThat(Production.values())
                .filteredOn(each -> named.isSelected(each.label()))
                .containsExactly(Production.SMALL, Production.LARGE);
        assertThat(named.production())
                .isEqualTo(new Production.Settings(
                        Duration.ofMinutes(1),
                        Duration.ofSeconds(7),
                        Duration.ofMinutes(10),
                        1,
                        OptionalInt.empty(),
                        1));
    }

    @Test
    void fleetRunsOnlyIfNamedAndTakesItsSizeAndLimit() {
        assertThat(Options.parse(List.of("./praetor")).isSelected("fleet")).isFalse();
        Options named = Options.parse(List.of("-scenarios=fleet", "-agents=2000", "-limit=90", "./praetor"));
        assertThat(named.isSelected("fleet")).isTrue();
        assertThat(named.fleet())
                .isEqualTo(new HeartbeatFleet.Settings(2000, Duration.ofSeconds(20), Duration.ofSeconds(90)));
        assertThatThrownBy(() -> Options.parse(List.of("-agents=3", "./praetor")))
                .hasMessage("-agents must be at least 50");
    }

    @Test
    void acceptsOnlyPositiveRunsAndRates() {
        Production.Settings settings =
                Options.parse(List.of("-runs=3", "-rate=50", "./praetor")).production();
        assertThat(settings.runs()).isEqualTo(3);
        assertThat(settings.rate()).hasValue(50);
        for (String option : List.of("-runs=0", "-rate=0")) {
            assertThatThrownBy(() -> Options.parse(List.of(option, "./praetor")))
                    .hasMessage("-runs and -rate must be at least 1");
        }
    }

    @Test
    void numbersSubjectsWithTheSameName() {
        assertThat(Options.parse(List.of("new/praetor", "old/praetor")).subjects())
                .containsExactly(
                        new Options.Subject("praetor (1)", "new/praetor", false),
                        new Options.Subject("praetor (2)", "old/praetor", false));
        assertThat(Options.parse(List.of("./praetor", "bin/consul")).subjects())
                .extracting(Options.Subject::name)
                .containsExactly("praetor", "consul");
    }

    @Test
    void usageNamesEveryScenario() {
        Load load = new Load(Duration.ofSeconds(1), Duration.ZERO, 1, 1);
        assertThat(Scenarios.all(load, false))
                .extracting(Scenario::name)
                .allSatisfy(name -> assertThat(Options.USAGE).containsPattern("(?<![-\\w])" + name + "(?![-\\w])"));
    }

    @Test
    void selectsPropagationOnlyByNameOrGroup() {
        Options all = Options.parse(List.of("./praetor"));
        assertThat(Propagation.values()).noneMatch(each -> all.isSelected(each.label()));

        Options group = Options.parse(List.of("-scenarios=propagation", "./praetor"));
        assertThat(Propagation.values())
                .filteredOn(each -> group.isSelected(each.label()))
                .containsExactly(Propagation.CHANGES, Propagation.INSTANCES);
    }
}

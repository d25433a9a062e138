package dev.praetor.agent.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.definition.ConfiguredDefinitions;
import dev.praetor.agent.definition.ServiceDefinition;
import dev.praetor.check.CheckDefinition;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SharedCheckIdsTest {

    private static final String WARNING =
            "The check ID \"health\" is used twice, so the service \"b\" gets it, and the check"
                    + " of the service \"a\" becomes \"service:a:shared:health\". Give each check its own ID.";

    private static ServiceDefinition service(String name, String checkId) {
        return ConfiguredDefinitions.service(Map.of("name", name, "check", Map.of("id", checkId, "ttl", "1h")));
    }

    private static List<String> warnings(List<ServiceDefinition> services, CheckDefinition... checks) {
        return DefinitionWarnings.of("n", services, List.of(checks)).messages();
    }

    private static LocalSnapshot register(LocalSnapshot state, ServiceDefinition service) {
        return Registration.of("n", service, "", Origin.API, SidecarSettings.DEFAULTS, _ -> 0)
                .getFirst()
                .addTo(state, false);
    }

    /** Returns each check as {@code ID SERVICE STATUS}. */
    private static List<String> checks(LocalSnapshot state) {
        return state.checks().values().stream()
                .map(each -> each.id() + " " + each.check().serviceId() + " "
                        + each.check().status())
                .toList();
    }

    private static LocalSnapshot pass(LocalSnapshot state, String checkId) {
        return state.with(state.check(checkId).with("passing", "", null));
    }

    private static LocalSnapshot configure(LocalSnapshot state, String... names) {
        List<Registration> services = Stream.of(names)
                .flatMap(name ->
                        Registration.of(
                                "n", service(name, "health"), "", Origin.CONFIG, SidecarSettings.DEFAULTS, _ -> 0)
                                .stream())
                .toList();
        return Reconfiguration.apply("n", state, services, List.of());
    }

    @Test
    void eachServiceKeepsItsOwnCheckAndResult() {
        LocalSnapshot state = pass(register(LocalSnapshot.EMPTY, service("a", "health")), "health");
        state = register(state, service("b", "health"));
        assertThat(checks(state)).containsExactly("health b critical", "service:a:shared:health a passing");
        state = register(state, service("a", "health"));
        assertThat(checks(state)).containsExactly("health a passing", "service:b:shared:health b critical");
    }

    @Test
    void aCrashedServiceStaysSuspectWhenItsSuccessorTakesTheId() {
        LocalSnapshot state = pass(register(LocalSnapshot.EMPTY, service("a", "health")), "health");
        state = state.with(state.check("health").suspect("The port has lost its listener."));
        assertThat(checks(register(state, service("b", "health"))))
                .containsExactly(
                        "_suspect:service:a:shared:health a critical",
                        "health b critical",
                        "service:a:shared:health a passing");
    }

    @Test
    void configuredServicesKeepTheirChecksAcrossReloads() {
        LocalSnapshot state = configure(pass(configure(LocalSnapshot.EMPTY, "a"), "health"), "a", "b");
        assertThat(checks(state)).containsExactly("health b critical", "service:a:shared:health a passing");
        assertThat(configure(state, "a", "b")).isSameAs(state);
        assertThat(checks(configure(state, "a"))).containsExactly("health a passing");
        assertThat(checks(configure(state, "b"))).containsExactly("health b critical");
    }

    @Test
    void warnsAboutFilesThatShareACheckId() {
        assertThat(warnings(List.of(service("a", "health"), service("b", "health"))))
                .containsExactly(WARNING);
        CheckDefinition ofNode = ConfiguredDefinitions.check(Map.of("name", "health", "ttl", "1h"));
        assertThat(warnings(List.of(service("a", "health")), ofNode))
                .containsExactly(WARNING.replace("the service \"b\"", "the node"));
    }

    @Test
    void acceptsDefaultIdsAndAServiceThatIsDefinedTwice() {
        assertThat(warnings(List.of(service("a", ""), service("b", ""), service("c", "x"), service("c", "x"))))
                .isEmpty();
    }

    @Test
    void warnsOnlyAboutARegistrationThatTakesAnotherServicesCheck() {
        LocalSnapshot before =
                register(LocalSnapshot.EMPTY, service("a", "health")).published();
        assertThat(SharedCheckIds.inChange(
                        before, DefinitionChange.of(before, register(before, service("b", "health")))))
                .containsExactly(WARNING);
        assertThat(SharedCheckIds.inChange(
                        before, DefinitionChange.of(before, register(before, service("a", "health")))))
                .isEmpty();
    }
}

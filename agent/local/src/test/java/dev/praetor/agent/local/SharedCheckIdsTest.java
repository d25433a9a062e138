package dev.praetor.agent.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.definition.ConfiguredDefinitions;
import dev.praetor.agent.definition.ServiceDefinition;
import dev.praetor.check.CheckDefinition;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SharedCheckIdsTest {

    private static final String WARNING = "The check ID \"health\" is used twice, so the service \"a\" loses this check"
            + " to the service \"b\" and may pass although it is down. Give each check its own ID.";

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

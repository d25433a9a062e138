package dev.praetor.agent.local;

import dev.praetor.agent.definition.ServiceDefinition;
import dev.praetor.base.go.GoQuote;
import dev.praetor.check.CheckDefinition;
import java.util.List;
import java.util.stream.Stream;

/**
 * The mistakes in configured definitions that do not stop the agent. Pure.
 *
 * @param skipped the services that the servers would reject
 * @param messages the warnings for the log and for {@code validate}
 */
public record DefinitionWarnings(List<RejectedEntry> skipped, List<String> messages) {

    public static DefinitionWarnings of(String node, List<ServiceDefinition> services, List<CheckDefinition> checks) {
        List<RejectedEntry> skipped = services.stream()
                .flatMap(service -> ServiceRules.rejections(node, service).stream())
                .toList();
        Stream<String> ofServices = skipped.stream()
                .map(each -> "Skipping the definition of " + each.summary()
                        + ", because the servers would reject it. Correct it and reload.");
        Stream<String> ofChecks = checks.stream()
                .filter(check -> check.effectiveId().isEmpty())
                .map(check -> "A check of the service " + GoQuote.quote(check.serviceId())
                        + " has no id or name, so it gets a generated one. Set its id.");
        Stream<String> ofIds = SharedCheckIds.inFiles(services, checks).stream();
        return new DefinitionWarnings(
                skipped,
                Stream.concat(Stream.concat(ofServices, ofChecks), ofIds).toList());
    }
}

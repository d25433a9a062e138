package dev.praetor.server.endpoint.query;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.Suspicions;
import dev.praetor.model.query.ServiceQuery;
import dev.praetor.server.endpoint.Filters;
import dev.praetor.server.watch.ViewRule;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A query's instance filter (semantics.md row 9.2). Equivalent queries produce equal filters.
 *
 * @param onlyPassing whether a warning excludes an instance; a critical check always does
 * @param ignoredChecks the IDs of checks to ignore
 * @param tags the required tags, normalized by {@link Filters#normalizeTags}
 * @param forbiddenTags the excluded tags, normalized the same way
 */
record QueryInstanceFilter(
        boolean onlyPassing,
        Set<String> ignoredChecks,
        List<String> tags,
        List<String> forbiddenTags,
        Map<String, String> nodeMeta,
        Map<String, String> serviceMeta)
        implements ViewRule<List<CheckServiceNode>, List<CheckServiceNode>> {

    private static final String NOT = "!";

    static QueryInstanceFilter of(ServiceQuery service) {
        List<String> tags = orEmpty(service.tags());
        return new QueryInstanceFilter(
                service.onlyPassing(),
                Set.copyOf(orEmpty(service.ignoreCheckIds())),
                Filters.normalizeTags(
                        tags.stream().filter(tag -> !tag.startsWith(NOT)).toList()),
                Filters.normalizeTags(tags.stream()
                        .filter(tag -> tag.startsWith(NOT))
                        .map(tag -> tag.substring(NOT.length()))
                        .toList()),
                Filters.orEmpty(service.nodeMeta()),
                Filters.orEmpty(service.serviceMeta()));
    }

    @Override
    public List<CheckServiceNode> apply(List<CheckServiceNode> instances) {
        return Filters.keep(instances, this::includes);
    }

    private boolean includes(CheckServiceNode instance) {
        if (instance.service() == null || instance.node() == null) {
            return false;
        }
        List<String> instanceTags = instance.service().tags();
        return isHealthy(instance.checks())
                && Filters.hasMeta(instance.node().meta(), nodeMeta)
                && Filters.hasMeta(instance.service().meta(), serviceMeta)
                && Filters.hasTags(instanceTags, tags)
                && forbiddenTags.stream().noneMatch(tag -> Filters.hasTags(instanceTags, List.of(tag)));
    }

    private boolean isHealthy(@Nullable List<HealthCheck> checks) {
        return checks == null
                || checks.stream()
                        .filter(check -> !ignoredChecks.contains(Suspicions.markedBy(check.checkId())))
                        .noneMatch(check -> check.isCritical() || onlyPassing && !check.isPassing());
    }
}

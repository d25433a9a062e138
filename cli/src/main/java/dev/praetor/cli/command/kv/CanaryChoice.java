package dev.praetor.cli.command.kv;

import dev.praetor.base.go.GoQuote;
import dev.praetor.cli.client.ClientException;
import dev.praetor.model.report.ConfigReport;
import dev.praetor.model.report.InstanceReport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The instances that will try a change. Pure.
 *
 * @param followers how many instances follow the changed keys
 */
record CanaryChoice(List<Follower> canaries, int followers, List<String> warnings) {

    /** An instance that rejects the stored version can still be a canary, because the change may be its fix. */
    private static final Comparator<Follower> BEST_FIRST = Comparator.comparing(
                    (Follower follower) -> follower.any(report -> report.pending() || report.isOnCandidate()))
            .thenComparing(follower -> follower.any(report -> !report.status().equals(ConfigReport.APPLIED)))
            .thenComparing(follower -> follower.any(report -> !report.health().equals("passing")))
            .thenComparingInt(follower -> -follower.reports().size());

    /** @throws ClientException if the change would reach a service untried */
    static CanaryChoice of(Collection<Follower> followers, CanaryCount count) throws ClientException {
        if (followers.isEmpty()) {
            throw new ClientException(
                    "no instance follows the changed keys, so none can be a canary. Start one, or run without -canary");
        }
        if (followers.stream().anyMatch(Follower::isHidden)) {
            throw new ClientException(
                    "ACLs hide instances that follow the changed keys, so they cannot be canaries. The token needs"
                            + " service:read on them, and key:read on the prefixes that they follow");
        }
        List<Follower> canaries = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        Map<String, List<Follower>> services =
                followers.stream().collect(Collectors.groupingBy(Follower::service, TreeMap::new, Collectors.toList()));
        for (List<Follower> instances : services.values()) {
            canaries.addAll(choose(instances, count, warnings));
        }
        return new CanaryChoice(canaries, followers.size(), warnings);
    }

    private static List<Follower> choose(List<Follower> instances, CanaryCount count, List<String> warnings)
            throws ClientException {
        String service = "service " + GoQuote.quote(instances.getFirst().service());
        List<Follower> healthy =
                instances.stream().filter(follower -> !follower.isCritical()).toList();
        if (healthy.isEmpty()) {
            throw new ClientException(
                    service + " has no healthy instance that can be a canary. To deliver a fix, run without -canary");
        }
        int wanted = count.of(healthy.size());
        List<Follower> chosen = healthy.stream()
                .filter(follower -> follower.reports().stream().allMatch(InstanceReport::canBeCanary))
                .sorted(BEST_FIRST)
                .limit(wanted)
                .toList();
        if (chosen.isEmpty()) {
            throw new ClientException(
                    service + " has no instance that can be a canary. Upgrade its instances and their agents to"
                            + " Praetor 0.7.0 or later, or run without -canary");
        }
        if (chosen.size() == healthy.size()) {
            warnings.add("the canaries are all healthy instances of " + service
                    + ", so a bad change affects the whole service.");
        } else if (chosen.size() < wanted) {
            warnings.add("only " + KeyFiles.count(chosen.size(), "instance") + " of " + service
                    + " can try the change, instead of " + wanted + ".");
        }
        instances.stream()
                .flatMap(follower -> follower.reports().stream())
                .map(InstanceReport::prefix)
                .distinct()
                .filter(prefix -> chosen.stream().noneMatch(canary -> canary.any(report -> report.follows(prefix))))
                .forEach(prefix -> warnings.add("no canary of " + service + " follows " + GoQuote.quote(prefix)
                        + ", so changes there may be stored untried."));
        return chosen;
    }

    /** Selects the reports of the canaries. */
    Predicate<InstanceReport> reports() {
        Set<Follower.Id> ids = canaries.stream().map(Follower::id).collect(Collectors.toSet());
        return report -> ids.contains(Follower.Id.of(report));
    }
}

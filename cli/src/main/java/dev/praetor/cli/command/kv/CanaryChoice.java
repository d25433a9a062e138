package dev.praetor.cli.command.kv;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoQuote;
import dev.praetor.cli.client.ClientException;
import dev.praetor.model.candidate.Candidate;
import dev.praetor.model.report.ConfigReport;
import dev.praetor.model.report.InstanceChecks;
import dev.praetor.model.report.InstanceReport;
import dev.praetor.model.report.InstanceReportBuilder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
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
            .thenComparing(follower -> !follower.isPassing())
            .thenComparing(follower -> follower.checks().areMissing())
            .thenComparingInt(follower -> -follower.reports().size());

    /**
     * Marks the reports of the instances that have said nothing since they were last offered a candidate as pending. A
     * follower that was killed leaves its report behind, and would otherwise be the best choice for every retry.
     */
    static List<InstanceReport> markUnresponsive(List<InstanceReport> reports, List<Candidate> earlier) {
        Map<Follower.Id, Long> offeredAt = new HashMap<>();
        for (Candidate candidate : earlier) {
            candidate
                    .canaries()
                    .forEach(canary -> offeredAt.merge(
                            new Follower.Id(canary.node(), canary.serviceId()), candidate.createIndex(), Math::max));
        }
        reports.forEach(report -> offeredAt.computeIfPresent(
                Follower.Id.of(report), (_, index) -> report.modifyIndex() > index ? null : index));
        return reports.stream()
                .map(report -> offeredAt.containsKey(Follower.Id.of(report))
                        ? InstanceReportBuilder.from(report).pending(true).build()
                        : report)
                .toList();
    }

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
        List<Follower> healthy = Follower.healthy(instances);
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
            throw new ClientException(service
                    + " has no instance that can be a canary. Use the Java client or kv mirror on its instances,"
                    + " or run without -canary");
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

    /** Returns the reasons why these canaries could pass with a bad change to some keys. */
    List<String> blindSpots(RolloutLimits limits, List<String> keys) {
        Set<String> found = new LinkedHashSet<>();
        limits.shortfall(canaries).ifPresent(found::add);
        for (Follower canary : canaries) {
            String subject = "a canary of service " + GoQuote.quote(canary.service());
            InstanceChecks checks = canary.checks();
            if (checks.areMissing()) {
                found.add(subject + " has no health check, so the trial shows only that it accepts the change.");
            } else if (checks.estimated()) {
                found.add(
                        "the cluster cannot tell how long the checks of " + subject + " take to fail. If that is over "
                                + GoDuration.format(limits.observation(canaries)) + ", raise -observe.");
            }
            if (!checks.warning().isEmpty()) {
                found.add(
                        subject + " has a check that already warns, which fails the trial only if it turns critical.");
            }
        }
        Set<String> prefixes = canaries.stream()
                .flatMap(canary -> canary.reports().stream())
                .map(InstanceReport::prefix)
                .collect(Collectors.toSet());
        List<String> untried = keys.stream()
                .filter(key -> prefixes.stream().noneMatch(key::startsWith))
                .map(KeyFiles::show)
                .toList();
        if (!untried.isEmpty()) {
            found.add("no canary follows these keys, so they are not tried: " + FileWarnings.some(untried));
        }
        return List.copyOf(found);
    }

    /** Selects the reports of the canaries. */
    Predicate<InstanceReport> reports() {
        Set<Follower.Id> ids = canaries.stream().map(Follower::id).collect(Collectors.toSet());
        return report -> ids.contains(Follower.Id.of(report));
    }
}

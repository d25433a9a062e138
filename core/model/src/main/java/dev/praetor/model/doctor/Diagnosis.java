package dev.praetor.model.doctor;

import dev.praetor.base.Lists;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the findings of a server and an agent into the report: one entry per check, causes first. Pure. */
public final class Diagnosis {
    private static final Comparator<Finding> CAUSES_FIRST = Comparator.comparingInt(
                    (Finding finding) -> -Finding.severity(finding.level()))
            .thenComparing(
                    finding -> finding.knownProblems().stream().findFirst().orElse(null),
                    Comparator.nullsLast(Comparator.<Problem>naturalOrder()))
            .thenComparingInt(finding -> Finding.IDS.indexOf(finding.id()));

    private Diagnosis() {}

    /** Builds the report from findings of one problem each. If two have the same problem, the first is used. */
    public static List<Finding> of(List<Finding> findings) {
        Set<Problem> present = findings.stream()
                .flatMap(finding -> finding.knownProblems().stream())
                .collect(Collectors.toSet());
        Set<String> troubled = findings.stream()
                .filter(finding -> !passes(finding))
                .map(Finding::id)
                .collect(Collectors.toSet());
        Map<String, List<Finding>> byCheck = new LinkedHashMap<>();
        findings.stream()
                .filter(finding -> passes(finding) ? !troubled.contains(finding.id()) : !follows(finding, present))
                .sorted(CAUSES_FIRST)
                .forEach(finding -> byCheck.computeIfAbsent(finding.id(), _ -> new ArrayList<>())
                        .add(finding));
        return byCheck.values().stream().map(Diagnosis::combine).toList();
    }

    private static boolean passes(Finding finding) {
        return Finding.severity(finding.level()) == 0;
    }

    private static boolean follows(Finding finding, Set<Problem> present) {
        return finding.knownProblems().stream()
                .anyMatch(problem -> present.stream().anyMatch(problem::followsFrom));
    }

    private static Finding combine(List<Finding> ofOneCheck) {
        Finding worst = ofOneCheck.getFirst();
        // A passing finding names no problem, and may repeat the agent's in other words.
        if (Lists.orEmpty(worst.problems()).isEmpty()) {
            return worst;
        }
        Set<String> seen = new HashSet<>();
        List<Finding> distinct = ofOneCheck.stream()
                .filter(finding -> seen.addAll(Lists.orEmpty(finding.problems())))
                .toList();
        // A later release's problems come last. Dropping them could make a fault look advisory.
        Stream<String> known = Stream.of(Problem.values()).map(Problem::code).filter(seen::contains);
        return new Finding(
                worst.id(),
                worst.level(),
                join(distinct, Finding::message),
                join(distinct, Finding::fix),
                Stream.concat(known, seen.stream().sorted()).distinct().toList());
    }

    private static String join(List<Finding> findings, Function<Finding, String> text) {
        return findings.stream().map(text).distinct().collect(Collectors.joining(". "));
    }
}

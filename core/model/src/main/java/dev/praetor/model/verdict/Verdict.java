package dev.praetor.model.verdict;

import dev.praetor.model.catalog.HealthCounts;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.doctor.Problem;
import dev.praetor.model.verdict.Evidence.Coverage;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Sums up the health of a datacenter or service. Pure.
 *
 * @param sentences at least one, the most urgent first, without final periods
 */
public record Verdict(Level level, List<String> sentences) {

    public static final Verdict UNREADABLE = new Verdict(Level.UNKNOWN, List.of("The catalog cannot be read"));

    public enum Level {
        PASSING,
        WARNING,
        CRITICAL,
        UNKNOWN;

        /** Returns {@link #UNKNOWN} for any text that names no other level. */
        public static Level of(String text) {
            return Stream.of(values())
                    .filter(level -> level.text().equals(text))
                    .findFirst()
                    .orElse(UNKNOWN);
        }

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static Verdict ofDatacenter(Evidence evidence) {
        return qualified(evidence, () -> ofAllVisible(evidence));
    }

    /** The health and the evidence cover only this service. */
    public static Verdict ofService(String name, CatalogHealth health, Evidence evidence) {
        return qualified(evidence, () -> ofVisibleService(name, health, evidence));
    }

    public String summary() {
        return String.join(". ", sentences) + ".";
    }

    /** Without a leader, checks cannot report, so the catalog describes only the past. */
    private static Verdict qualified(Evidence evidence, Supplier<Verdict> visible) {
        Verdict known = withCaveats(evidence, visible);
        if (hasLeader(evidence)) {
            return known;
        }
        String cause = evidence.leader() == null ? "The leader is unknown" : "There is no leader";
        List<String> sentences = new ArrayList<>(known.sentences());
        if (known.level() == Level.UNKNOWN) {
            sentences.addFirst(cause);
        } else {
            sentences.set(0, "Last known state: " + sentences.getFirst());
            sentences.addFirst(cause + ", so health may be out of date");
        }
        return new Verdict(Level.UNKNOWN, sentences);
    }

    static boolean hasLeader(Evidence evidence) {
        String leader = evidence.leader();
        return leader != null && !leader.isEmpty();
    }

    private static Verdict withCaveats(Evidence evidence, Supplier<Verdict> judge) {
        if (evidence.coverage() == Coverage.NONE) {
            return UNREADABLE;
        }
        if (evidence.isFiltered() && evidence.catalog().isEmpty()) {
            return new Verdict(Level.UNKNOWN, List.of("No instances are visible with your permissions"));
        }
        Verdict visible = judge.get();
        List<String> sentences = new ArrayList<>(visible.sentences());
        if (evidence.isFiltered()) {
            sentences.add("ACLs may hide more");
        } else if (evidence.isServerHealthHidden()) {
            // The level stays, so that a token for monitoring only the catalog does not raise a permanent alarm.
            sentences.add("ACLs hide the health of the servers");
        }
        if (evidence.coverage() == Coverage.SOME) {
            sentences.add("Some checks could not be read");
        }
        return new Verdict(
                isPartial(evidence) && visible.level() == Level.PASSING ? Level.WARNING : visible.level(), sentences);
    }

    private static boolean isPartial(Evidence evidence) {
        return evidence.isFiltered() || evidence.coverage() != Coverage.ALL;
    }

    private static Verdict ofVisibleService(String name, CatalogHealth health, Evidence evidence) {
        if (health.services().isEmpty()) {
            return new Verdict(Level.CRITICAL, List.of(name + " has no instances"));
        }
        ServiceHealth service = health.services().getFirst();
        boolean rejects = evidence.rejectingServices() > 0;
        // A missing server is a failed instance of the service "consul" that the catalog no longer lists.
        boolean lacksServers = evidence.missingServers() > 0;
        HealthState state =
                lacksServers && service.state() != HealthState.DOWN ? HealthState.DEGRADED : service.state();
        Level level = switch (state) {
            case DOWN -> service.isSuspect() ? Level.WARNING : Level.CRITICAL;
            case PASSING, MAINTENANCE -> rejects ? Level.WARNING : Level.PASSING;
            default -> Level.WARNING;
        };
        List<String> sentences = new ArrayList<>();
        sentences.add(
                service.name() + " is " + (service.isSuspect() ? "suspect" : describe(state)) + ": " + service.passing()
                        + " of " + service.instances() + (lacksServers ? " remaining" : "") + " instances pass");
        add(sentences, evidence.missingServers(), "server", "missing");
        if (rejects) {
            sentences.add("It rejects a configuration change");
        }
        return new Verdict(level, sentences);
    }

    private static Verdict ofAllVisible(Evidence evidence) {
        HealthCounts catalog = evidence.catalog();
        List<String> sentences = new ArrayList<>();
        addFailures(sentences, evidence, Level.CRITICAL);
        boolean isCritical = !sentences.isEmpty();
        addFailures(sentences, evidence, Level.WARNING);
        Level level = sentences.isEmpty() ? Level.PASSING : Level.WARNING;

        // Maintenance is intentional.
        add(sentences, catalog.nodesInMaintenance(), "node", "in maintenance");
        add(sentences, catalog.inMaintenance(), "service", describe(HealthState.MAINTENANCE));
        if (sentences.isEmpty()) {
            boolean seesAll = !isPartial(evidence) && !evidence.isServerHealthHidden();
            sentences.add(seesAll ? "All checks are passing" : "All visible checks are passing");
        }
        return new Verdict(isCritical ? Level.CRITICAL : level, sentences);
    }

    /** Every failure is a symptom or a finding, so that it is also an {@link Alarm}. */
    private static void addFailures(List<String> sentences, Evidence evidence, Level level) {
        for (Symptom symptom : Symptom.values()) {
            if (symptom.level == level) {
                add(sentences, symptom.countIn(evidence), symptom.noun, symptom.condition);
            }
        }
        addFindings(sentences, evidence, level == Level.CRITICAL);
    }

    /** During an outage, the findings describe the present, so they are no part of the last known state. */
    private static void addFindings(List<String> sentences, Evidence evidence, boolean failed) {
        List<String> checks = (hasLeader(evidence) ? evidence.findings().stream() : Stream.<Finding>empty())
                .filter(finding -> finding.isFault() && (Finding.severity(finding.level()) > 1) == failed)
                .filter(finding -> !isRepetition(finding, evidence))
                .map(Finding::id)
                .toList();
        String condition = failed ? "failing" : describe(HealthState.WARNING);
        add(sentences, checks.size(), "doctor check", condition + " (" + String.join(", ", checks) + ")");
    }

    /** Whether other sentences already name all that a finding reports. */
    private static boolean isRepetition(Finding finding, Evidence evidence) {
        List<Problem> faults = finding.knownProblems().stream()
                .filter(problem -> !problem.isAdvisory())
                .toList();
        return !faults.isEmpty()
                && faults.stream().allMatch(problem -> switch (problem) {
                    case VOTERS_DOWN -> evidence.unhealthyServers() > 0;
                    case SERVER_MISSING -> evidence.missingServers() > 0;
                    case PEERING_FAILING -> evidence.failingPeerings() > 0;
                    case CONFIG_REJECTED -> evidence.rejectingServices() > 0;
                    default -> false;
                });
    }

    private static void add(List<String> sentences, long count, String noun, String condition) {
        if (count > 0) {
            sentences.add(count + " " + noun + (count == 1 ? " is " : "s are ") + condition);
        }
    }

    private static String describe(HealthState state) {
        return switch (state) {
            case WARNING -> "reporting warnings";
            case MAINTENANCE -> "partly in maintenance";
            default -> state.text();
        };
    }
}

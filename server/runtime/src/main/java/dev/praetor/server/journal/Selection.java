package dev.praetor.server.journal;

import dev.praetor.base.Bytes;
import dev.praetor.model.candidate.Canary;
import dev.praetor.model.history.HistoryKind;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.history.NameFilter;
import dev.praetor.model.history.TrialSummary;
import dev.praetor.state.history.Subjects;
import dev.praetor.state.table.Names;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Selects history records. As in the rest of the API, only key names are case-sensitive.
 *
 * @param nodes lowercase node names; empty for all records
 * @param onlyMaintenance whether the only records of checks are those that switch maintenance mode
 */
public record Selection(Set<HistoryKind> kinds, NameFilter names, Set<String> nodes, boolean onlyMaintenance) {

    public static final Selection ALL = of(NameFilter.ALL, HistoryKind.values());

    public Selection(Set<HistoryKind> kinds, NameFilter names, Set<String> nodes) {
        this(kinds, names, nodes, false);
    }

    public static Selection of(NameFilter names, HistoryKind... kinds) {
        return new Selection(Set.of(kinds), names, Set.of());
    }

    /** Returns the sections that may hold selected records. */
    public List<Section> sections() {
        return Section.ALL.stream()
                .filter(section -> nodes.isEmpty() || section == Section.CATALOG)
                .filter(section -> kinds.stream().anyMatch(kind -> Section.of(kind) == section))
                .toList();
    }

    public Predicate<HistoryRecord> matcher() {
        NameFilter lowercase = new NameFilter(Subjects.normalize(HistoryKind.NODE, names.name()), names.prefix());
        return record -> kinds.contains(record.kind())
                && (!onlyMaintenance || record.kind() != HistoryKind.CHECK || record.switchesMaintenance())
                && (record.kind() == HistoryKind.TRIAL ? matchesTrial(record, lowercase) : matches(record, lowercase));
    }

    private boolean matches(HistoryRecord record, NameFilter lowercase) {
        NameFilter filter = record.kind() == HistoryKind.KEY ? names : lowercase;
        return (names.matchesAll() || filter.matches(Subjects.normalize(record.kind(), record.name())))
                && hasNode(record.node());
    }

    /** A trial is selected together with its keys, and with the services and nodes of its canaries. */
    private boolean matchesTrial(HistoryRecord record, NameFilter lowercase) {
        TrialSummary trial = TrialSummary.of(record);
        List<Canary> canaries = trial.canaries().stream()
                .filter(canary -> hasNode(canary.node()))
                .toList();
        if (canaries.isEmpty() && !nodes.isEmpty()) {
            return false;
        }
        return names.matches(record.name())
                || trial.keys().stream().anyMatch(names::matches)
                || canaries.stream().anyMatch(canary -> lowercase.matches(Bytes.of(Names.lower(canary.serviceName()))));
    }

    private boolean hasNode(String node) {
        return nodes.isEmpty() || nodes.contains(Names.lower(node));
    }

    /** Returns terms that cover the selected records of a section, or none if most of its records are selected. */
    List<Term> terms(Section section) {
        if (!nodes.isEmpty()) {
            Stream<Term> trials = kinds.contains(HistoryKind.TRIAL) ? Stream.of(Term.TRIALS) : Stream.empty();
            return Stream.concat(nodes.stream().map(Term::node), trials).toList();
        }
        List<HistoryKind> stored = Stream.of(HistoryKind.values())
                .filter(kind -> Section.of(kind) == section)
                .toList();
        if (names.matchesAll()
                && !onlyMaintenance
                && stored.stream().allMatch(kind -> kinds.contains(kind) || kind == HistoryKind.TRIAL)) {
            return List.of();
        }
        return stored.stream()
                .filter(kinds::contains)
                .map(kind -> onlyMaintenance && kind == HistoryKind.CHECK ? Term.MAINTENANCE : Term.name(kind, names))
                .toList();
    }
}

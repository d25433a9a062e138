package dev.praetor.state.report;

import dev.praetor.base.Bytes;
import dev.praetor.model.candidate.Canary;
import dev.praetor.model.candidate.Candidate;
import dev.praetor.model.candidate.StoredCandidate;
import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.report.ConfigReport;
import dev.praetor.model.report.ReportHistory;
import dev.praetor.model.report.ReportWrite;
import dev.praetor.model.report.ReportWriteCodec;
import dev.praetor.model.report.StoredReport;
import dev.praetor.model.report.StoredReportCodec;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.catalog.CatalogTables;
import dev.praetor.state.catalog.ServiceInstance;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.kv.Candidates;
import dev.praetor.state.schema.StateModule;
import dev.praetor.state.schema.TableDescriptor;
import dev.praetor.state.table.Index;
import dev.praetor.state.table.KeyBuilder;
import dev.praetor.state.table.RowCodec;
import dev.praetor.state.table.StateReader;
import dev.praetor.state.table.Table;
import dev.praetor.state.table.Transaction;
import dev.praetor.state.tree.Cursor;
import dev.praetor.state.tree.OrderedTree;
import dev.praetor.state.upgrade.ReplayRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The table and command for config reports. */
public final class ReportStateModule {

    /** By node, service ID and prefix. */
    public static final Table<StoredReport> REPORTS = new Table<>(
            46,
            "config-reports",
            ClusterVersion.V4,
            RowCodec.of(StoredReportCodec.INSTANCE),
            row -> key(row.report()),
            StoredReport::modifyIndex);

    static final Index<StoredReport> BY_PREFIX = REPORTS.index(row -> new KeyBuilder()
            .text(row.report().prefix())
            .name(row.report().node())
            .name(row.report().serviceId())
            .build());

    /** Only the rejections, so that metrics and the overview need not read the other reports. */
    static final Index<StoredReport> REJECTIONS =
            REPORTS.index(row -> row.report().rejectsStoredVersion() ? key(row.report()) : null);

    /** Stores or withdraws a report, and returns one of the outcomes in {@link ReportWrite}. */
    public static final CommandType REPORT_CONFIG = CommandType.of(
            "REPORT_CONFIG",
            106,
            ClusterVersion.V4,
            ReportWriteCodec.INSTANCE,
            ReportStateModule::apply,
            "fsm.config_report");

    public static final StateModule MODULE =
            new StateModule(List.of(TableDescriptor.internal(REPORTS)), List.of(REPORT_CONFIG));

    private ReportStateModule() {}

    /** Returns the stored report of the same instance and prefix. */
    public static @Nullable ConfigReport find(StateReader state, ConfigReport report) {
        StoredReport row = state.table(REPORTS).rows().get(key(report));
        return row == null ? null : row.report();
    }

    /** Returns the outcome that a write has in a state. */
    public static String outcome(StateReader state, ReportWrite write) {
        ConfigReport report = write.report();
        if (CatalogReads.service(state, report.node(), report.serviceId()) == null) {
            return ReportWrite.UNKNOWN_INSTANCE;
        }
        ConfigReport stored = find(state, report);
        if (write.withdraw()) {
            return stored == null ? ReportWrite.UNCHANGED : ReportWrite.WRITTEN;
        }
        if (stored != null) {
            return stored.equals(report) && !confirmsCandidate(state, report)
                    ? ReportWrite.UNCHANGED
                    : ReportWrite.WRITTEN;
        }
        return ofInstance(state, report.node(), report.serviceId()).size() < ConfigReport.MAX_PER_INSTANCE
                ? ReportWrite.WRITTEN
                : ReportWrite.TOO_MANY;
    }

    /** Such a report is stored even if it is a repeat, as evidence that the canary still runs its candidate. */
    public static boolean confirmsCandidate(StateReader state, ConfigReport report) {
        StoredCandidate offered =
                Candidates.offeredTo(state, new Canary(report.node(), report.serviceId()), Bytes.of(report.prefix()));
        return offered != null && offered.candidate().id().equals(report.candidate());
    }

    /** Returns each instance that rejects one of its prefixes, once. */
    public static List<ServiceInstance> rejectingInstances(StateReader state) {
        List<ServiceInstance> instances = new ArrayList<>();
        OrderedTree<StoredReport> rejections = state.table(REPORTS).rows(REJECTIONS);
        Cursor<StoredReport> next = rejections.prefix(new byte[0]);
        while (next.next()) {
            ConfigReport report = next.value().report();
            instances.add(Objects.requireNonNull(CatalogReads.service(state, report.node(), report.serviceId())));
            next = rejections.from(KeyBuilder.successor(CatalogTables.serviceKey(report.node(), report.serviceId())));
        }
        return instances;
    }

    /** Returns whether an instance follows one of a candidate's keys, and has said that it can be a canary. */
    public static boolean canTry(StateReader state, Canary instance, Candidate candidate) {
        return ofInstance(state, instance.node(), instance.serviceId()).stream()
                .map(StoredReport::report)
                .anyMatch(report -> !report.candidate().isEmpty() && candidate.changesUnder(Bytes.of(report.prefix())));
    }

    /** Removes the reports of an instance. */
    public static void removeForInstance(Transaction transaction, String node, String serviceId) {
        if (transaction.table(REPORTS).rows().size() > 0) {
            for (StoredReport row : ofInstance(transaction, node, serviceId)) {
                remove(transaction, row.report());
            }
        }
    }

    static List<StoredReport> ofInstance(StateReader state, String node, String serviceId) {
        return state.table(REPORTS)
                .rows()
                .prefix(CatalogTables.serviceKey(node, serviceId))
                .toList();
    }

    private static byte[] key(ConfigReport report) {
        return new KeyBuilder()
                .name(report.node())
                .name(report.serviceId())
                .text(report.prefix())
                .build();
    }

    private static Object apply(ReportWrite write, Transaction transaction) {
        String outcome = outcome(transaction, write);
        if (!outcome.equals(ReportWrite.WRITTEN)) {
            return outcome;
        }
        if (write.withdraw()) {
            remove(transaction, write.report());
        } else {
            put(transaction, write.report());
        }
        return outcome;
    }

    private static void put(Transaction transaction, ConfigReport report) {
        ConfigReport last = find(transaction, report);
        transaction.put(REPORTS, new StoredReport(report, transaction.index(), history(transaction, report)));
        // The canary has restarted or fallen back, so its health no longer says anything about the candidate.
        if (last != null
                && confirmsCandidate(transaction, last)
                && !last.candidate().equals(report.candidate())) {
            Candidates.endIf(
                    transaction,
                    Candidate.CANARY_LEFT,
                    candidate -> candidate.id().equals(last.candidate()));
        }
    }

    private static void remove(Transaction transaction, ConfigReport report) {
        transaction.remove(REPORTS, key(report));
        Candidates.endIf(
                transaction,
                Candidate.CANARY_LEFT,
                candidate -> candidate.changesUnder(Bytes.of(report.prefix()))
                        && Candidates.hasCanary(candidate, new Canary(report.node(), report.serviceId())));
    }

    /** Returns the history that includes a report, or null if the log stores none yet. */
    private static @Nullable ReportHistory history(StateReader state, ConfigReport report) {
        if (!ReplayRule.CANARIES.appliesTo(state)) {
            return null;
        }
        StoredReport last = state.table(REPORTS).rows().get(key(report));
        ReportHistory before = last == null
                ? ReportHistory.NONE
                : Objects.requireNonNullElse(last.history(), ReportHistory.NONE.after(last.report()));
        return before.after(report);
    }
}

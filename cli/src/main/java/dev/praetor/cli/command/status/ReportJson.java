package dev.praetor.cli.command.status;

import dev.praetor.base.json.JsonTree;
import dev.praetor.cli.client.AclFiltering;
import dev.praetor.cli.command.history.Change;
import dev.praetor.cli.format.Fields;
import dev.praetor.model.doctor.Finding;
import dev.praetor.model.doctor.FindingCodec;
import dev.praetor.model.verdict.Failure;
import dev.praetor.model.verdict.ServiceHealth;
import dev.praetor.model.verdict.Verdict;
import dev.praetor.model.wire.JsonWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The JSON form of a report, as described in docs/reference/commands.md#the-status-report. Pure.
 *
 * @param limit the maximum length of each list
 */
record ReportJson(Report report, long limit) {

    private static final int MAX_CAUSE = 4_096;

    static Map<String, @Nullable Object> of(Verdict verdict) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("Status", verdict.level().text());
        json.put("Summary", verdict.summary());
        return json;
    }

    Map<String, @Nullable Object> tree(Verdict verdict) {
        Map<String, @Nullable Object> json = of(verdict);
        json.put("Leader", report.cluster().leader());
        json.put("FailureTolerance", report.cluster().failureTolerance());
        json.put(
                "Servers",
                report.cluster().servers().stream().map(ReportJson::server).toList());
        json.put(
                "Findings",
                report.cluster().findings().stream().map(ReportJson::finding).toList());
        putList(json, "Services", report.services(), this::service);
        putList(json, "Instances", report.instances(), this::failure);
        putList(json, "Nodes", report.health().nodes(), this::failure);
        putList(
                json,
                "Rejections",
                report.rejections(),
                each -> select(each, "Node", "ServiceID", "ServiceName", "Prefix", "Reason"));
        json.put("FailureOf", report.changes().subject());
        json.put("FailedAt", report.changes().failedAt());
        json.put("ChangesBefore", changes(report.changes().before()));
        json.put("LatestChanges", changes(report.changes().latest()));
        json.put("FilteredByACLs", report.filtering() != AclFiltering.NONE);
        json.put("Warnings", report.warnings());
        return json;
    }

    private <T> void putList(Map<String, @Nullable Object> json, String name, List<T> items, Function<T, Object> form) {
        json.put(name, items.stream().limit(limit).map(form).toList());
        json.put("More" + name, Math.max(0, items.size() - limit));
    }

    private static Map<String, @Nullable Object> finding(Finding finding) {
        return Fields.object(JsonTree.parse(JsonWriter.encode(finding, FindingCodec.INSTANCE)));
    }

    private static Map<String, @Nullable Object> server(Server server) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("Name", server.name());
        json.put("Address", server.address());
        json.put("Role", server.role());
        json.put("Health", server.health());
        json.put("Since", server.since());
        return json;
    }

    private Map<String, @Nullable Object> service(ServiceHealth service) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("Name", service.name());
        json.put("Peer", service.peer());
        json.put("State", service.state().text());
        json.put("Passing", service.passing());
        json.put("Total", service.instances());
        json.put(
                "Worst",
                service.failures().isEmpty() ? null : failure(service.failures().getFirst()));
        putList(json, "Causes", service.causes(), this::failure);
        return json;
    }

    private Map<String, @Nullable Object> failure(Failure failure) {
        Explanation explanation = report.explanation(failure);
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("Node", failure.node());
        json.put("ServiceID", failure.id());
        json.put("State", failure.state().text());
        json.put("CheckID", failure.cause().id());
        json.put("Cause", report.reason(failure, MAX_CAUSE));
        json.put("Since", explanation.since());
        json.put("Before", explanation.before());
        json.put("Fix", report.fix(failure));
        return json;
    }

    /** Omits the values, which may be large or secret. */
    private static List<Map<String, @Nullable Object>> changes(List<Changes.Write> writes) {
        return writes.stream().map(write -> change(write.change())).toList();
    }

    private static Map<String, @Nullable Object> change(Change change) {
        Map<String, @Nullable Object> json =
                select(change.fields(), "Index", "Time", "Kind", "Name", "Node", "ID", "Op", "Author");
        if (change.isDrain()) {
            json.put("Reason", ReportText.shorten(change.reason(), MAX_CAUSE));
        }
        return json;
    }

    private static Map<String, @Nullable Object> select(Map<String, @Nullable Object> object, String... names) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>(object);
        json.keySet().retainAll(List.of(names));
        return json;
    }
}

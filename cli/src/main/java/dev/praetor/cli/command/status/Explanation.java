package dev.praetor.cli.command.status;

import dev.praetor.cli.client.ClientException;
import dev.praetor.cli.client.Target;
import dev.praetor.cli.command.history.Change;
import dev.praetor.cli.command.history.DrainLookup;
import dev.praetor.cli.format.Fields;
import dev.praetor.model.verdict.FailingCheck;
import dev.praetor.model.verdict.HealthState;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the servers add to a check that is not passing. Each part is empty if it is unknown.
 *
 * @param since when the status began, to the second
 * @param before set instead of {@code since} if the server knows only an upper bound
 * @param drainedBy who started maintenance mode, according to history
 */
record Explanation(String since, String before, String fix, String drainedBy) {

    static final Explanation NONE = new Explanation("", "", "", "");

    String firstSeen() {
        return since.isEmpty() ? before : since;
    }

    /** Sends requests for each check. They select the instance, because a service may have thousands of failures. */
    static Map<FailingCheck, Explanation> read(Reads reads, List<FailingCheck> checks) {
        Map<FailingCheck, Reads.Pending> pending = new LinkedHashMap<>();
        Map<FailingCheck, Reads.Pending> drains = new HashMap<>();
        for (FailingCheck check : checks) {
            if (check.node().isEmpty() || pending.containsKey(check)) {
                continue;
            }
            pending.put(
                    check,
                    reads.start(new Target("/v1/praetor/explain/health")
                            .with("node", check.node())
                            .withIfSet("id", check.serviceId())));
            if (check.state() == HealthState.MAINTENANCE && check.createIndex() != 0) {
                drains.put(check, reads.start(lookup(check).select(new Target(DrainLookup.PATH))));
            }
        }
        Map<FailingCheck, Explanation> explanations = new HashMap<>();
        pending.forEach((check, request) -> {
            for (Map<String, @Nullable Object> found : Fields.objects(
                    Fields.object(reads.optional("failure times", request)).get("Checks"))) {
                if (Fields.text(found, "CheckID").equals(check.id())) {
                    Reads.Pending history = drains.get(check);
                    explanations.put(
                            check,
                            new Explanation(
                                    Fields.text(found, "Since"),
                                    Fields.text(found, "Before"),
                                    Fields.text(found, "Cure"),
                                    history == null ? "" : authorOf(check, history)));
                }
            }
        });
        return explanations;
    }

    private static DrainLookup lookup(FailingCheck drain) {
        return new DrainLookup(drain.node(), drain.id(), drain.createIndex());
    }

    private static String authorOf(FailingCheck drain, Reads.Pending history) {
        try {
            return lookup(drain).find(history.get()).map(Change::authorName).orElse("");
        } catch (ClientException e) {
            // The record may have expired, and the list of changes reports other errors.
            return "";
        }
    }
}

package dev.praetor.server.recovery;

import dev.praetor.base.Bytes;
import dev.praetor.base.go.GoQuote;
import dev.praetor.base.text.Excerpt;
import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import dev.praetor.model.report.InstanceReport;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.report.ListReports;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The check of {@code doctor} for instances that reject their current configuration. It omits their reasons, which may
 * quote a value. Pure.
 */
final class RejectedConfigCheck {

    private static final int MAX_NAMED = 10;

    private record Subject(String service, String prefix) {}

    private RejectedConfigCheck() {}

    static Optional<Observation> of(StateSnapshot state, Authorizer authorizer) {
        return of(new ListReports("", false, "", "", true).run(state).value(), authorizer);
    }

    static Optional<Observation> of(List<InstanceReport> rejections, Authorizer authorizer) {
        Map<Subject, Integer> counts = new LinkedHashMap<>();
        boolean hasHidden = false;
        for (InstanceReport report : rejections) {
            if (report.pending()) {
                continue;
            }
            if (isVisible(report, authorizer)) {
                counts.merge(new Subject(report.serviceName(), report.prefix()), 1, Integer::sum);
            } else {
                hasHidden = true;
            }
        }
        List<String> sentences = new ArrayList<>();
        counts.entrySet().stream()
                .limit(MAX_NAMED)
                .forEach(each -> sentences.add(describe(each.getKey(), each.getValue())));
        if (counts.size() > MAX_NAMED) {
            sentences.add("This list omits " + (counts.size() - MAX_NAMED) + " more");
        }
        if (hasHidden) {
            sentences.add("An instance rejected its configuration, but this token may not read its service or keys");
        }
        return sentences.isEmpty()
                ? Optional.empty()
                : Optional.of(Problem.CONFIG_REJECTED.observed(String.join(". ", sentences)));
    }

    static boolean isVisible(InstanceReport report, Authorizer authorizer) {
        return authorizer.allows(
                        Resource.SERVICE,
                        Access.READ,
                        Bytes.of(report.serviceName()).array())
                && authorizer.allows(
                        Resource.KEY, Access.READ, Bytes.of(report.prefix()).array());
    }

    private static String describe(Subject subject, int instances) {
        return instances + (instances == 1 ? " instance of " : " instances of ")
                + GoQuote.quote(Excerpt.of(subject.service())) + " rejected the configuration under "
                + GoQuote.quote(Excerpt.of(subject.prefix()));
    }
}

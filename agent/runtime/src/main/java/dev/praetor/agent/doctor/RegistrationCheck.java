package dev.praetor.agent.doctor;

import dev.praetor.agent.local.RejectedEntry;
import dev.praetor.model.doctor.Observation;
import dev.praetor.model.doctor.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The {@code doctor} check for this agent's definitions that the catalog does not take. Pure. */
final class RegistrationCheck {

    private static final int MAX_SHOWN = 10;

    private RegistrationCheck() {}

    /** @param readable whether the caller may read a service, or the node for an empty name; others are only counted */
    static List<Observation> of(List<RejectedEntry> rejected, Predicate<String> readable) {
        if (rejected.isEmpty()) {
            return List.of();
        }
        List<String> parts = new ArrayList<>();
        rejected.stream()
                .filter(each -> readable.test(each.serviceName()))
                .limit(MAX_SHOWN)
                .forEach(each -> parts.add(each.summary()));
        if (parts.size() < rejected.size()) {
            parts.add(rejected.size() - parts.size() + " not shown");
        }
        boolean isOnlyNode =
                rejected.stream().allMatch(each -> each.description().equals(RejectedEntry.NODE));
        Problem problem = isOnlyNode ? Problem.NODE_UPDATE_REJECTED : Problem.REGISTRATION_REJECTED;
        return List.of(problem.observed(
                "The catalog does not accept these entries of this agent: " + String.join(", ", parts)));
    }
}

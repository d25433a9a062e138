package dev.praetor.envoy.rbac;

import dev.praetor.base.Lists;
import dev.praetor.envoy.type.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Turns a list of permissions, of which the first match decides, into unordered RBAC rules.
 *
 * <p>Excluding all earlier permissions from each rule is quadratic, and nesting the rules would exceed protobuf's depth
 * limit. So a long list is halved, and its second half as a whole excludes the first. The size is then linear if all
 * actions are the same, and O(n log n) at worst.
 */
final class PermissionOrder {
    /** Up to this length, the rules are the same as Consul's. */
    private static final int SHORT = 8;

    private static final Logic LOGIC = Logic.PERMISSIONS;

    /**
     * One permission.
     *
     * @param exception the condition under which a matching request overrides the default policy; empty for never
     */
    record Step(Message matcher, Optional<Message> exception) {
        private boolean alwaysOverrides() {
            return exception.equals(Optional.of(Logic.ALWAYS));
        }
    }

    private PermissionOrder() {}

    /** Returns rules of which at least one matches exactly if a request overrides the default policy. */
    static List<Message> exceptions(List<Step> steps) {
        return steps.size() <= SHORT ? listed(steps) : halved(steps);
    }

    private static List<Message> listed(List<Step> steps) {
        List<Message> exceptions = new ArrayList<>();
        List<Message> earlier = new ArrayList<>();
        for (Step step : steps) {
            Message reached = LOGIC.except(step.matcher(), earlier);
            step.exception()
                    .ifPresent(condition ->
                            exceptions.add(step.alwaysOverrides() ? reached : LOGIC.and(reached, condition)));
            earlier.add(step.matcher());
        }
        return exceptions;
    }

    private static List<Message> halved(List<Step> steps) {
        if (steps.size() == 1) {
            return listed(steps);
        }
        List<Step> first = steps.subList(0, steps.size() / 2);
        List<Message> second = halved(steps.subList(first.size(), steps.size()));
        List<Message> opposing = first.stream()
                .filter(step -> !step.alwaysOverrides())
                .map(Step::matcher)
                .toList();
        return Lists.concat(
                halved(first),
                second.isEmpty() || opposing.isEmpty() ? second : List.of(LOGIC.except(LOGIC.anyOf(second), opposing)));
    }
}

package dev.praetor.interop.operations;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Generates a sequence. It draws the kinds of steps from a shuffled deck, so that short sequences have rare kinds too. */
final class Generator {

    private final Model model = new Model();
    private final List<Step> steps = new ArrayList<>();
    private final SplittableRandom random;

    private Generator(long seed) {
        random = new SplittableRandom(seed);
    }

    /** Returns the given number of steps, followed by a restart of each agent to show that its last state also starts. */
    static List<Step> sequence(long seed, int length, Predicate<Kind> included) {
        Generator generator = new Generator(seed);
        while (generator.steps.size() < length) {
            generator.playDeck(included);
        }
        Stream<Step> restarts = Model.NODES.stream().map(node -> new Step(Kind.PLANNED_RESTART, node));
        return Stream.concat(
                        generator.steps.stream().limit(length), restarts.filter(step -> included.test(step.kind())))
                .toList();
    }

    private void playDeck(Predicate<Kind> included) {
        List<Kind> deck = new ArrayList<>();
        Stream.of(Kind.values()).filter(included).forEach(kind -> deck.addAll(Collections.nCopies(kind.weight, kind)));
        Collections.shuffle(deck, random);
        for (Kind kind : deck) {
            List<Step> candidates = Model.NODES.stream()
                    .flatMap(node -> candidates(new Step(kind, node)))
                    .toList();
            if (!candidates.isEmpty()) {
                steps.add(pick(candidates));
                model.apply(steps.getLast(), _ -> {});
            }
        }
    }

    /** Completes a step in the ways that are possible now. */
    private Stream<Step> candidates(Step step) {
        NodeModel node = model.node(step.node());
        return switch (step.kind()) {
            case REGISTER_SERVICE -> services(step, node).map(each -> each.with("replace-checks", oneIn(5)));
            case WRITE_SERVICE_FILE -> services(step, node).map(this::usuallyReload);
            case DEREGISTER_SERVICE -> withIds(step, node.services.keySet()).map(this::withToken);
            case DELETE_SERVICE_FILE ->
                withIds(step, node.serviceFiles.keySet()).map(this::usuallyReload);
            case REGISTER_CHECK -> checks(step, node.services.keySet().stream());
            case WRITE_CHECK_FILE ->
                checks(step, Service.IDS.stream().filter(node::existsAfterReload))
                        .map(this::usuallyReload);
            case DEREGISTER_CHECK ->
                withIds(step, node.checks.keySet())
                        .filter(each -> node.check(each.id()).isSeparate());
            case DELETE_CHECK_FILE -> withIds(step, node.checkFiles.keySet()).map(this::usuallyReload);
            case SET_HEALTH ->
                node.checks.values().stream()
                        .filter(check -> !check.isMaintenance())
                        .map(check -> step.with("id", check.id()).with("status", otherStatus(node.status(check))));
            case SERVICE_MAINTENANCE ->
                withIds(step, node.services.keySet())
                        .flatMap(each -> maintenance(each.with("token", pick("none", "service", "operator")), node));
            case NODE_MAINTENANCE -> maintenance(step.with("token", pick("none", "operator")), node);
            case REMOTE_MAINTENANCE ->
                Stream.concat(
                                Stream.of(step.with("token", "operator")),
                                withIds(step, node.services.keySet())
                                        .map(each -> each.with("token", pick("service", "operator"))))
                        .flatMap(each -> maintenance(each.with("via", pick(Model.NODES)), node));
            case CREATE_SESSION ->
                Stream.concat(
                                Stream.of("", Model.SERF_HEALTH),
                                node.checks.keySet().stream().filter(node::supportsSession))
                        .map(check -> step.with("id", "lock-" + steps.size()).with("check", check));
            case DESTROY_SESSION -> model.sessions.stream().map(session -> step.with("id", session.name()));
            case ROTATE_AGENT_TOKEN,
                    ROTATE_DEFAULT_TOKEN,
                    ROTATE_REGISTRATION_TOKEN,
                    ROTATE_DNS_TOKEN,
                    ROTATE_RECOVERY_TOKEN,
                    ROTATE_REPLICATION_TOKEN ->
                Stream.of(step.with(
                        "reload", !node.persistedTokens.contains(step.kind().tokenSetting()) && oneIn(2)));
            case ROTATE_SERVICE_TOKEN -> withIds(step, node.services.keySet()).map(model::withReloadIfNeeded);
            case REJECTED_CALL ->
                withIds(step, node.services.keySet()).map(each -> each.with("error", pick(Mistakes.CALLS)));
            case BROKEN_RELOAD -> Stream.of(step.with("error", pick(Mistakes.FILES)));
            case UNACCEPTABLE_SERVICE ->
                Stream.of(step.with("error", pick(Mistakes.SERVICES)).with("reload", true));
            case FAILED_DISK_WRITE -> withIds(step, Service.IDS);
            case RESTORE_SNAPSHOT -> model.hasSnapshot() ? Stream.of(step) : Stream.empty();
            case CHANGE_HOST_NAME -> Stream.of(step.with("name", "host-" + steps.size()));
            case RELOAD, ROTATE_OPERATOR_TOKEN, SAVE_SNAPSHOT, PLANNED_RESTART, STOP_AND_START, KILL -> Stream.of(step);
        };
    }

    private Stream<Step> services(Step step, NodeModel node) {
        return withIds(step, Service.IDS)
                .map(each -> withToken(each)
                        .with("name", pick(Service.namesOf(each.id())))
                        .with("tags", pick("", "blue", "green", "blue,green"))
                        .with("port", 8000 + 10 * Service.IDS.indexOf(each.id()) + random.nextInt(2))
                        .with("sidecar", pick("none", "plain", "exposing", "exposing"))
                        .with("status", initialStatus()))
                .filter(each -> !abandonsSidecar(Service.of(each), node));
    }

    /** The manual does not say whether a sidecar stays when a definition without one meets an API registration. */
    private static boolean abandonsSidecar(Service next, NodeModel node) {
        if (next.hasSidecar()) {
            Service file = node.serviceFiles.get(next.id());
            return !next.fromFile() && file != null && !file.hasSidecar();
        }
        Service current = node.services.get(next.id());
        return current != null && current.hasSidecar() && !(current.fromFile() && next.fromFile());
    }

    private Stream<Step> checks(Step step, Stream<String> services) {
        String type = pick("ttl", "ttl", "http");
        Stream<Step> ofServices =
                services.map(id -> withToken(step.with("id", id + "-" + type).with("service", id)));
        return Stream.concat(
                        ofServices, Stream.of(step.with("id", "node-" + type).with("token", "none")))
                .map(each -> each.with("type", type).with("status", initialStatus()));
    }

    /** Prefers to end maintenance, because DNS would otherwise be empty most of the time. */
    private static Stream<Step> maintenance(Step step, NodeModel node) {
        boolean enabled = node.checks.containsKey(Check.maintenance(step.id()).id());
        return Collections.nCopies(enabled ? 5 : 1, step.with("enable", !enabled)).stream();
    }

    private static Stream<Step> withIds(Step step, Collection<String> ids) {
        return ids.stream().map(id -> step.with("id", id));
    }

    private Step withToken(Step step) {
        return step.with("token", pick("none", "service"));
    }

    /** Leaves some edits for a later reload or start. */
    private Step usuallyReload(Step step) {
        return step.with("reload", !oneIn(4));
    }

    private String initialStatus() {
        return oneIn(5) ? Check.CRITICAL : Check.PASSING;
    }

    private String otherStatus(String status) {
        return status.equals(Check.PASSING) ? pick(Check.WARNING, Check.CRITICAL) : Check.PASSING;
    }

    private boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    private String pick(String... choices) {
        return pick(List.of(choices));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}

package dev.praetor.interop.operations;

import static java.util.Objects.requireNonNull;

import dev.praetor.interop.agent.EnrolledCluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The state that the operator has asked for, by the rules of the manual. Owned by the test thread. */
final class Model {

    static final String SERVER = EnrolledCluster.FIRST;
    static final String GOSSIP_CLIENT = "c1";
    static final String HEARTBEAT_CLIENT = "c2";
    static final List<String> NODES = List.of(SERVER, GOSSIP_CLIENT, HEARTBEAT_CLIENT);
    static final String SERF_HEALTH = "serfHealth";

    /** A session that holds a lock. Its check is empty if it depends only on the node's registration. */
    record Session(String name, String node, String check) {

        boolean hasLocalCheck() {
            return !check.isEmpty() && !check.equals(SERF_HEALTH);
        }
    }

    final List<Session> sessions = new ArrayList<>();

    private final Map<String, NodeModel> nodes = new HashMap<>();
    private @Nullable List<Session> snapshot;

    /** The last rotation of each token that the snapshot lacks. Agent tokens sort first. */
    private final Map<String, Step> rotatedSinceSnapshot = new TreeMap<>();

    NodeModel node(String name) {
        return nodes.computeIfAbsent(name, _ -> new NodeModel());
    }

    boolean hasSnapshot() {
        return snapshot != null;
    }

    /**
     * Applies a step and the operator's follow-up work, which replaces the tokens that a restore has removed, and
     * destroys the sessions whose survival depends on timing.
     *
     * @param operator receives each of these steps once the model shows its result
     */
    void apply(Step step, Consumer<Step> operator) {
        change(step);
        sessions.removeIf(
                session -> session.hasLocalCheck() && !node(session.node()).supportsSession(session.check()));
        operator.accept(step);
        if (step.kind() == Kind.RESTORE_SNAPSHOT) {
            for (Step rotation : List.copyOf(rotatedSinceSnapshot.values())) {
                apply(withReloadIfNeeded(rotation), operator);
            }
        }
        List<Session> candidates =
                step.kind() == Kind.RESTORE_SNAPSHOT ? requireNonNull(snapshot) : List.copyOf(sessions);
        for (Session session : candidates) {
            if (mayEnd(session, step)) {
                apply(new Step(Kind.DESTROY_SESSION, session.node()).with("id", session.name()), operator);
            }
        }
    }

    /** Makes the rotation of a service's token reload the agent if the files have that token. */
    Step withReloadIfNeeded(Step rotation) {
        return rotation.kind() == Kind.ROTATE_SERVICE_TOKEN
                ? rotation.with("reload", node(rotation.node()).filesUseTokenOf(rotation.id()))
                : rotation;
    }

    /** Returns whether a node's instances may differ from the model during a step. */
    static boolean disturbs(Step step, String node) {
        return step.kind() == Kind.RESTORE_SNAPSHOT
                || (step.kind().restarts()
                        && step.node().equals(node)
                        && (step.kind() != Kind.PLANNED_RESTART || node.equals(SERVER)));
    }

    private boolean mayEnd(Session session, Step step) {
        return step.kind() != Kind.RESTORE_SNAPSHOT
                && disturbs(step, session.node())
                && !session.check().isEmpty();
    }

    private void change(Step step) {
        NodeModel node = node(step.node());
        switch (step.kind()) {
            case REGISTER_SERVICE -> node.register(Service.of(step), step.is("replace-checks"));
            case DEREGISTER_SERVICE -> node.deregisterService(step.id());
            case REGISTER_CHECK -> node.register(Check.of(step));
            case DEREGISTER_CHECK -> node.deregisterCheck(step.id());
            case WRITE_SERVICE_FILE -> node.serviceFiles.put(step.id(), Service.of(step));
            case DELETE_SERVICE_FILE -> node.serviceFiles.remove(step.id());
            case WRITE_CHECK_FILE -> node.checkFiles.put(step.id(), Check.of(step));
            case DELETE_CHECK_FILE -> node.checkFiles.remove(step.id());
            case RELOAD, PLANNED_RESTART -> node.loadFiles();
            case SET_HEALTH -> node.setHealth(step.id(), step.get("status"));
            case SERVICE_MAINTENANCE, NODE_MAINTENANCE, REMOTE_MAINTENANCE ->
                node.setMaintenance(step.id(), step.is("enable"));
            case CREATE_SESSION -> sessions.add(new Session(step.id(), step.node(), step.get("check")));
            case DESTROY_SESSION -> sessions.removeIf(session -> session.name().equals(step.id()));
            case SAVE_SNAPSHOT -> {
                snapshot = List.copyOf(sessions);
                rotatedSinceSnapshot.clear();
            }
            case RESTORE_SNAPSHOT -> {
                sessions.clear();
                sessions.addAll(requireNonNull(snapshot));
            }
            case STOP_AND_START, CHANGE_HOST_NAME, KILL -> {
                node.loadFiles();
                node.discardResults();
                boolean leaves = step.kind() != Kind.KILL && !step.node().equals(SERVER);
                sessions.removeIf(session -> leaves && session.node().equals(step.node()));
            }
            default -> {
                // Rotations and rejected calls change nothing that applications see.
            }
        }
        if (step.kind().rotatesToken()) {
            rotatedSinceSnapshot.put(step.kind() + step.node() + step.id(), step);
            if (!step.is("reload")) {
                node.persistedTokens.add(step.kind().tokenSetting());
            }
        }
        // The operator deletes a removed service's check files, which would make the configuration invalid.
        node.checkFiles
                .values()
                .removeIf(check -> !check.service().isEmpty() && !node.existsAfterReload(check.service()));
        if (step.is("reload")) {
            node.loadFiles();
        }
    }
}

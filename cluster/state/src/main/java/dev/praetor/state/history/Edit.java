package dev.praetor.state.history;

import dev.praetor.base.Bytes;
import dev.praetor.model.acl.ACLAuthMethod;
import dev.praetor.model.acl.ACLAuthMethodBuilder;
import dev.praetor.model.acl.ACLBindingRule;
import dev.praetor.model.acl.ACLBindingRuleCodec;
import dev.praetor.model.acl.ACLPolicy;
import dev.praetor.model.acl.ACLPolicyCodec;
import dev.praetor.model.acl.ACLRole;
import dev.praetor.model.acl.ACLRoleCodec;
import dev.praetor.model.acl.ACLToken;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.catalog.HealthCheckCodec;
import dev.praetor.model.catalog.Node;
import dev.praetor.model.catalog.NodeCodec;
import dev.praetor.model.catalog.NodeServiceCodec;
import dev.praetor.model.config.AnyEntryCodec;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.history.Author;
import dev.praetor.model.history.HistoryKind;
import dev.praetor.model.history.HistoryObjects;
import dev.praetor.model.history.HistoryOp;
import dev.praetor.model.history.HistoryRecord;
import dev.praetor.model.kv.DirEntry;
import dev.praetor.state.catalog.ServiceInstance;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One write to an object that has a history. It refers to the rows, at least one of which exists, and copies nothing. */
record Edit(
        HistoryKind kind, @Nullable Object before, @Nullable Object after) {

    private Object row() {
        return Objects.requireNonNull(after == null ? before : after);
    }

    Bytes name() {
        return switch (row()) {
            case DirEntry entry -> entry.key();
            case HealthCheck check -> Bytes.of(check.serviceName());
            case ServiceInstance instance -> Bytes.of(instance.service().service());
            case Node node -> Bytes.of(node.node());
            case ConfigEntry entry -> Subjects.configName(entry.kind(), entry.name());
            case ACLToken token -> Bytes.of(token.accessorId());
            case ACLPolicy policy -> Bytes.of(policy.name());
            case ACLRole role -> Bytes.of(role.name());
            case ACLBindingRule rule -> Bytes.of(rule.id());
            case ACLAuthMethod method -> Bytes.of(method.name());
            case TrialEdits.Version trial -> trial.prefix();
            default -> throw noHistory(row());
        };
    }

    String node() {
        return switch (row()) {
            case HealthCheck check -> check.node();
            case ServiceInstance instance -> instance.node();
            case Node node -> node.node();
            default -> "";
        };
    }

    String id() {
        return switch (row()) {
            case HealthCheck check -> check.checkId();
            case ServiceInstance instance -> instance.service().id();
            case ACLPolicy policy -> policy.id();
            case ACLRole role -> role.id();
            case TrialEdits.Version trial -> trial.id();
            default -> "";
        };
    }

    /** Orders edits by their {@link Subjects}, without building those of keys. */
    int compareSubjects(Edit other) {
        if (kind != other.kind) {
            return Integer.compare(kind.code(), other.kind.code());
        }
        return kind == HistoryKind.KEY
                ? name().compareTo(other.name())
                : subject().compareTo(other.subject());
    }

    private Bytes subject() {
        return Subjects.of(kind, name(), node(), id());
    }

    /** Whether an instance or check moved to another service, which makes it another object. */
    boolean changesServiceName() {
        if (before instanceof ServiceInstance old && after instanceof ServiceInstance instance) {
            return !old.service().service().equals(instance.service().service());
        }
        return before instanceof HealthCheck old
                && after instanceof HealthCheck check
                && !old.serviceName().equals(check.serviceName());
    }

    /** Some tables store a row again even if only its index, or a check's output, changes. */
    boolean changesContent() {
        if (before == null || after == null) {
            return true;
        }
        return switch (after) {
            case DirEntry _, ServiceInstance _, Node _ -> true;
            case HealthCheck check ->
                !HistoryObjects.content((HealthCheck) before).equals(HistoryObjects.content(check));
            case ConfigEntry entry ->
                !((ConfigEntry) before)
                        .withHashAndIndex(entry.hash(), entry.raftIndex())
                        .equals(entry);
            case ACLAuthMethod method ->
                !ACLAuthMethodBuilder.from((ACLAuthMethod) before)
                        .raftIndex(method.raftIndex())
                        .build()
                        .equals(method);
            default ->
                !HistoryObjects.hasSameContent(new HistoryRecord(
                        0, 0, kind, name(), "", "", HistoryOp.UPDATE, Author.UNKNOWN, encode(before), encode(after)));
        };
    }

    static @Nullable Bytes encode(@Nullable Object row) {
        if (row == null) {
            return null;
        }
        return switch (row) {
            case DirEntry entry -> HistoryObjects.encode(entry);
            case HealthCheck check -> HistoryObjects.encode(check, HealthCheckCodec.INSTANCE);
            case ServiceInstance instance -> HistoryObjects.encode(instance.service(), NodeServiceCodec.INSTANCE);
            case Node node -> HistoryObjects.encode(node, NodeCodec.INSTANCE);
            case ConfigEntry entry -> HistoryObjects.encode(entry, AnyEntryCodec.INSTANCE);
            case ACLToken token -> HistoryObjects.encode(token);
            case ACLPolicy policy -> HistoryObjects.encode(policy, ACLPolicyCodec.INSTANCE);
            case ACLRole role -> HistoryObjects.encode(role, ACLRoleCodec.INSTANCE);
            case ACLBindingRule rule -> HistoryObjects.encode(rule, ACLBindingRuleCodec.INSTANCE);
            case ACLAuthMethod method -> HistoryObjects.encode(method);
            case TrialEdits.Version trial -> trial.summary().encode();
            default -> throw noHistory(row);
        };
    }

    private static IllegalArgumentException noHistory(Object row) {
        return new IllegalArgumentException(row.getClass().getSimpleName() + " has no history");
    }
}

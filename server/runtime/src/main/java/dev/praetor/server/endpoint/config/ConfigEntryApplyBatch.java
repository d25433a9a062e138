package dev.praetor.server.endpoint.config;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.config.ConfigEntryRequest;
import dev.praetor.model.config.EntryHash;
import dev.praetor.model.config.EntryId;
import dev.praetor.model.config.batch.ConfigBatchRequest;
import dev.praetor.model.config.batch.ConfigBatchResponse;
import dev.praetor.model.config.batch.EntryOutcome;
import dev.praetor.model.config.batch.EntryWarnings;
import dev.praetor.model.config.batch.HttpRouteWarnings;
import dev.praetor.model.config.batch.ProxyImpact;
import dev.praetor.model.config.entry.ConfigEntry;
import dev.praetor.model.config.rule.EntryException;
import dev.praetor.model.config.rule.EntryRules;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.module.ProxySettingsValidator;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.config.ApplyConfigBatch;
import dev.praetor.state.config.ConfigEntryStateModule;
import dev.praetor.state.config.ConfigTables;
import dev.praetor.state.config.TrialState;
import dev.praetor.state.precondition.Precondition;
import dev.praetor.state.table.Names;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes several config entries atomically, or reports what the write would do. Both need the permissions of the single
 * writes, and both first try the write on a private copy of the state, so an invalid batch does not reach the log.
 */
record ConfigEntryApplyBatch(
        Proposals proposals,
        Executor executor,
        ProxySettingsValidator validator,
        @Nullable ImpactAnalyzer analyzer,
        ImpactAnalyzer.Environment environment)
        implements ServiceMethod<ConfigBatchRequest, ConfigBatchResponse> {

    /** A response, and the writes that must be committed before it is sent. */
    private record Plan(ConfigBatchResponse response, List<ConfigEntry> entries, List<ConfigEntryRequest> writes) {

        static Plan of(ConfigBatchResponse response) {
            return new Plan(response, List.of(), List.of());
        }
    }

    @Override
    public Reply<RpcResponse<ConfigBatchResponse>> call(ConfigBatchRequest request, Permissions permissions) {
        List<ConfigEntry> entries = entriesOf(request);
        if (request.dryRun() || entries.stream().allMatch(entry -> EntryPermissions.mayWriteAll(permissions, entry))) {
            return apply(proposals, request, permissions).map(Responses::unshared);
        }
        // Only a valid and permitted batch may delay other writes.
        return Reply.<Plan>by(executor, () -> plan(request, permissions))
                .then(plan -> plan.writes().isEmpty()
                        ? Reply.of(plan.response())
                        : proposals.holding(
                                unchanged(plan.entries()), request, held -> apply(held, request, permissions)))
                .map(Responses::unshared);
    }

    private static Precondition unchanged(List<ConfigEntry> entries) {
        return Precondition.allOf(entries.stream()
                .map(entry -> Precondition.onEntry(entry.kind(), entry.name()))
                .toList());
    }

    private Reply<ConfigBatchResponse> apply(Proposals target, ConfigBatchRequest request, Permissions permissions) {
        return Reply.<Plan>by(executor, () -> plan(request, permissions)).then(plan -> {
            if (plan.writes().isEmpty()) {
                return Reply.of(plan.response());
            }
            return target.by(permissions)
                    .propose(ConfigEntryStateModule.CONFIG_BATCH, ConfigBatchRequest.command(plan.writes()), "")
                    .then(applied -> {
                        if (applied.result() instanceof ApplyConfigBatch.Rejection rejection) {
                            ConfigEntry invalid = Objects.requireNonNull(
                                    plan.writes().get(rejection.position()).entry());
                            return Reply.of(rejected(plan.entries(), invalid, rejection));
                        }
                        return Reply.of(plan.response());
                    });
        });
    }

    private Plan plan(ConfigBatchRequest request, Permissions permissions) {
        List<ConfigEntry> entries = entriesOf(request);
        Map<Integer, String> errors = normalize(entries);
        if (!errors.isEmpty()) {
            return Plan.of(rejected(entries, errors));
        }
        StateSnapshot before = proposals.state();
        List<ConfigEntry> changed = new ArrayList<>();
        List<ConfigEntryRequest> writes = new ArrayList<>();
        List<String> changes = new ArrayList<>();
        for (ConfigEntry entry : entries) {
            ConfigEntry stored = ConfigTables.lookup(before).find(entry.kind(), entry.name());
            EntryPermissions.requireWrite(permissions, entry);
            EntryPermissions.requireWriteStored(permissions, entry, stored, before);
            String error = SubmittedEntries.error(entry, before, validator);
            if (error.isEmpty()) {
                error = DerivedWork.error(entry, before);
            }
            if (!error.isEmpty()) {
                errors.put(changes.size(), error);
            }
            boolean same = stored != null && CheckedWrites.isSame(entry, stored);
            changes.add(same ? EntryOutcome.NONE : stored == null ? EntryOutcome.CREATE : EntryOutcome.UPDATE);
            if (!same) {
                changed.add(entry);
                writes.add(ConfigBatchRequest.upsert(entry));
            }
        }
        if (!errors.isEmpty()) {
            return Plan.of(rejected(entries, errors));
        }
        TrialState trial = TrialState.of(before);
        ApplyConfigBatch.Rejection rejection = trial.writeAll(changed);
        if (rejection != null) {
            return Plan.of(rejected(entries, changed.get(rejection.position()), rejection));
        }
        StateSnapshot after = trial.snapshot();
        List<EntryOutcome> outcomes = IntStream.range(0, entries.size())
                .mapToObj(position -> accepted(
                        entries.get(position), request.writesOrEmpty().get(position), changes.get(position), after))
                .toList();
        return request.dryRun()
                ? Plan.of(new ConfigBatchResponse(outcomes, impact(before, after, permissions)))
                : new Plan(new ConfigBatchResponse(outcomes, null), entries, writes);
    }

    private static List<ConfigEntry> entriesOf(ConfigBatchRequest request) {
        String exceeded = request.exceededLimit();
        if (exceeded != null) {
            throw new RpcException(exceeded);
        }
        List<ConfigEntry> entries = new ArrayList<>();
        for (ConfigEntryRequest write : request.writesOrEmpty()) {
            if (write.entry() == null || !write.op().equals(ConfigEntryRequest.UPSERT)) {
                throw new RpcException("write " + (entries.size() + 1) + " is not the upsert of a config entry");
            }
            entries.add(write.entry());
        }
        return entries;
    }

    /** Replaces each valid entry by its normal form, and returns the errors of the others by position. */
    private static Map<Integer, String> normalize(List<ConfigEntry> entries) {
        Map<Integer, String> errors = new HashMap<>();
        Map<EntryId, Integer> positions = new HashMap<>();
        for (int position = 0; position < entries.size(); position++) {
            try {
                ConfigEntry entry = EntryHash.withHash(EntryRules.validate(entries.get(position)));
                entries.set(position, entry);
                Integer first = positions.putIfAbsent(new EntryId(entry.kind(), Names.lower(entry.name())), position);
                if (first != null) {
                    errors.put(position, "has the same kind and name as entry " + (first + 1) + " of this write");
                }
            } catch (EntryException invalid) {
                errors.put(position, invalid.message());
            }
        }
        return errors;
    }

    private EntryOutcome accepted(ConfigEntry entry, ConfigEntryRequest submitted, String change, StateSnapshot after) {
        List<String> warnings =
                new ArrayList<>(EntryWarnings.of(entry, ConfigTables.lookup(after), environment.defaultAllow()));
        warnings.addAll(HttpRouteWarnings.of(submitted.entry()));
        return new EntryOutcome(entry.kind(), entry.name(), change, "", warnings);
    }

    private @Nullable ProxyImpact impact(StateSnapshot before, StateSnapshot after, Permissions permissions) {
        return analyzer == null ? null : analyzer.compare(before, after, environment, permissions.authorizer());
    }

    private static ConfigBatchResponse rejected(
            List<ConfigEntry> entries, ConfigEntry invalid, ApplyConfigBatch.Rejection rejection) {
        int position = entries.stream()
                .map(entry -> new EntryId(entry.kind(), entry.name()))
                .toList()
                .indexOf(new EntryId(invalid.kind(), invalid.name()));
        return rejected(entries, Map.of(position, rejection.error()));
    }

    private static ConfigBatchResponse rejected(List<ConfigEntry> entries, Map<Integer, String> errors) {
        List<EntryOutcome> outcomes = new ArrayList<>();
        for (ConfigEntry entry : entries) {
            outcomes.add(
                    new EntryOutcome(entry.kind(), entry.name(), "", errors.getOrDefault(outcomes.size(), ""), null));
        }
        return new ConfigBatchResponse(outcomes, null);
    }
}

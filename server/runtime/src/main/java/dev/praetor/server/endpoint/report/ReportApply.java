package dev.praetor.server.endpoint.report;

import dev.praetor.base.Bytes;
import dev.praetor.base.reply.Reply;
import dev.praetor.check.CheckType;
import dev.praetor.check.Probe;
import dev.praetor.check.StoredChecks;
import dev.praetor.consensus.Consensus;
import dev.praetor.model.agentless.Agentless;
import dev.praetor.model.catalog.HealthCheck;
import dev.praetor.model.report.ConfigReport;
import dev.praetor.model.report.ReportWrite;
import dev.praetor.protocol.RpcException;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.endpoint.Proposals;
import dev.praetor.server.endpoint.Responses;
import dev.praetor.server.endpoint.StoredPermissions;
import dev.praetor.state.StateSnapshot;
import dev.praetor.state.agentless.CheckDefinitions;
import dev.praetor.state.agentless.StoredDefinition;
import dev.praetor.state.catalog.CatalogReads;
import dev.praetor.state.command.Command;
import dev.praetor.state.kv.KeyReads;
import dev.praetor.state.report.ReportStateModule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Stores or withdraws a report. Only a report that says something new enters the log. */
record ReportApply(Proposals proposals, Consensus consensus) implements ServiceMethod<ReportWrite, String> {

    @Override
    public Reply<RpcResponse<String>> call(ReportWrite request, Permissions permissions) {
        String violation = request.violation();
        if (violation != null) {
            throw new RpcException(violation);
        }
        ConfigReport report = request.report();
        authorize(report, permissions, proposals.state());
        // A follower may have served the instance an entry that this server has yet to apply.
        Reply<Void> applied = isAhead(report, proposals.state()) ? consensus.readIndex() : Reply.done();
        return applied.then(_ -> write(request, permissions)).map(Responses::unshared);
    }

    private Reply<String> write(ReportWrite request, Permissions permissions) {
        StateSnapshot state = proposals.state();
        ConfigReport report = request.withdraw()
                ? new ConfigReport(
                        request.report().node(),
                        request.report().serviceId(),
                        request.report().prefix(),
                        0,
                        "",
                        "")
                : request.report().withShortReason().withCheckDelay(checkDelay(request.report(), state));
        ReportWrite write = new ReportWrite("", report, request.withdraw(), Responses.NO_TOKEN);
        // Such a report would cover changes that the instance has never seen.
        if (isAhead(report, state)) {
            return Reply.of(ReportWrite.FUTURE_INDEX);
        }
        String outcome = repeatsStored(report, state) ? ReportWrite.UNCHANGED : ReportStateModule.outcome(state, write);
        if (!outcome.equals(ReportWrite.WRITTEN)) {
            return Reply.of(outcome);
        }
        return proposals
                .proposeToCatalog(
                        new Command(ReportStateModule.REPORT_CONFIG, write),
                        permissions,
                        current -> authorize(report, permissions, current))
                .map(entry -> String.valueOf(entry.result()));
    }

    private static @Nullable Duration checkDelay(ConfigReport report, StateSnapshot state) {
        if (!Agentless.isNode(report.node())) {
            return report.checkDelay();
        }
        List<Probe> probes = new ArrayList<>();
        for (HealthCheck check : CatalogReads.checks(state, report.node(), report.serviceId())) {
            StoredDefinition definition = CheckDefinitions.get(state, check.checkId());
            CheckType type = definition == null ? null : StoredChecks.decode(definition.json());
            if (type != null) {
                probes.add(type.probe());
            }
        }
        return Probe.longestDelay(probes.stream());
    }

    private static void authorize(ConfigReport report, Permissions permissions, StateSnapshot state) {
        new StoredPermissions(permissions, state).requireInstance(report.node(), report.serviceId());
    }

    private static boolean isAhead(ConfigReport report, StateSnapshot state) {
        return Long.compareUnsigned(report.index(), Math.max(1, Math.max(state.index(), state.floor()))) > 0;
    }

    /**
     * A list's index also rises without a change to its keys: when any tombstone is reaped and, for an empty prefix, when
     * a sibling changes. Storing that would cost a log entry for every instance in the cluster.
     */
    private static boolean repeatsStored(ConfigReport report, StateSnapshot state) {
        ConfigReport stored = ReportStateModule.find(state, report);
        return stored != null
                && stored.status().equals(report.status())
                && stored.candidate().equals(report.candidate())
                && !ReportStateModule.confirmsCandidate(state, report)
                && stored.reason().equals(report.reason())
                && Objects.equals(stored.checkDelay(), report.checkDelay())
                && !KeyReads.isKnownToDiffer(
                        state, Bytes.of(report.prefix()), Math.min(stored.index(), report.index()));
    }
}

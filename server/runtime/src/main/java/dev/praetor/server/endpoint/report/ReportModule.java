package dev.praetor.server.endpoint.report;

import dev.praetor.model.report.IndexedReports;
import dev.praetor.protocol.ConfigReportMethods;
import dev.praetor.server.endpoint.AclFilters;
import dev.praetor.server.module.ModuleRegistry;
import dev.praetor.server.module.ServerContext;
import dev.praetor.server.module.ServerModule;
import dev.praetor.server.watch.Read;
import dev.praetor.state.report.ListReports;

/** Reports of which configuration each service instance has applied. */
public final class ReportModule implements ServerModule {

    @Override
    public void register(ModuleRegistry registry, ServerContext context) {
        registry.method(ConfigReportMethods.APPLY, new ReportApply(context.proposals(), context.consensus()));
        registry.method(ConfigReportMethods.LIST, (request, permissions) -> {
            boolean byName = !request.node().isEmpty() || !request.serviceId().isEmpty();
            boolean unreported = request.unreported() && !byName && !request.onlyRejected();
            ListReports query = new ListReports(
                    request.prefix(),
                    request.isKey(),
                    request.node(),
                    request.serviceId(),
                    request.onlyRejected(),
                    unreported);
            // Selecting by name would tell whose report a redacted one is.
            boolean redacted = request.redacted() && !byName && !unreported;
            return context.watches()
                    .read(
                            Read.listing(query, IndexedReports::new)
                                    .withAclFilter(
                                            permissions,
                                            redacted ? AclFilters.REDACTED_CONFIG_REPORTS : AclFilters.CONFIG_REPORTS),
                            request.options());
        });
    }
}

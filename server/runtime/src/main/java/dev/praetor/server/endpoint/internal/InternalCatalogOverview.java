package dev.praetor.server.endpoint.internal;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.catalog.CatalogSummary;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.QueryOptionsBuilder;
import dev.praetor.protocol.RpcResponse;
import dev.praetor.protocol.auth.Permissions;
import dev.praetor.server.dispatch.ServiceMethod;
import dev.praetor.server.watch.Read;
import dev.praetor.server.watch.Watches;
import dev.praetor.state.catalog.SummarizeCatalog;

/** Summarizes the catalog. Never blocks (http-api.md row 155). */
public record InternalCatalogOverview(Watches watches) implements ServiceMethod<DCSpecificRequest, CatalogSummary> {

    @Override
    public Reply<RpcResponse<CatalogSummary>> call(DCSpecificRequest request, Permissions permissions) {
        return watches.read(
                Read.listing(new SummarizeCatalog(), (summary, meta) -> summary),
                QueryOptionsBuilder.from(request.options()).minQueryIndex(0).build());
    }
}

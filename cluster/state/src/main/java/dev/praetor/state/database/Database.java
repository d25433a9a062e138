package dev.praetor.state.database;

import dev.praetor.model.catalog.DatabaseReport;
import dev.praetor.state.table.Names;
import dev.praetor.state.table.RowCodec;

/**
 * The last facts that one check has reported.
 *
 * @param listed whether it is a primary that has been chosen, with these facts
 */
record Database(String node, String serviceId, String checkId, String service, DatabaseReport report, boolean listed) {

    static final RowCodec<Database> CODEC = RowCodec.of(
            (row, out) -> {
                out.string(row.node);
                out.string(row.serviceId);
                out.string(row.checkId);
                out.string(row.service);
                out.string(row.report.system());
                out.uint64(row.report.timeline());
                out.string(row.report.detail());
                out.bool(row.listed);
            },
            in -> new Database(
                    in.string(),
                    in.string(),
                    in.string(),
                    in.string(),
                    new DatabaseReport(in.string(), in.uint64(), in.string()),
                    in.bool()));

    /** Two checks of one instance notice a restart at different times, so their facts can differ. */
    boolean isSameServer(Database other) {
        return report.equals(other.report) || (Names.same(node, other.node) && Names.same(serviceId, other.serviceId));
    }

    Database withListed(boolean value) {
        return new Database(node, serviceId, checkId, service, report, value);
    }
}

package dev.praetor.state.query;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.query.PreparedQueryRequest;
import dev.praetor.model.query.PreparedQueryRequestCodec;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.schema.StateModule;
import dev.praetor.state.schema.TableDescriptor;
import dev.praetor.state.snapshot.format.RecordType;
import java.util.List;

/** The prepared query table and command. */
public final class PreparedQueryStateModule {

    /** Writes or deletes a prepared query. Returns nothing. */
    public static final CommandType PREPARED_QUERY = CommandType.of(
            "PREPARED_QUERY",
            7,
            ClusterVersion.BASELINE,
            PreparedQueryRequestCodec.INSTANCE,
            new ApplyPreparedQuery(),
            "fsm.prepared-query",
            PreparedQueryRequest::op);

    public static final StateModule MODULE = new StateModule(
            List.of(TableDescriptor.exported(QueryTables.QUERIES, RecordType.PREPARED_QUERY)
                    .withIndexRow()),
            List.of(PREPARED_QUERY));

    private PreparedQueryStateModule() {}
}

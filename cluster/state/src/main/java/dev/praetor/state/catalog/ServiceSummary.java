package dev.praetor.state.catalog;

import dev.praetor.model.wire.Codecs;
import dev.praetor.model.wire.MsgpackReader;
import dev.praetor.model.wire.MsgpackWriter;
import dev.praetor.state.table.RowCodec;
import java.util.Map;

/**
 * Aggregates the instances with one exact service name, so that listing names need not visit instances.
 *
 * @param instances the number of instances, at least 1
 * @param tags the number of instances with each tag
 */
public record ServiceSummary(String name, int instances, TagCounts tags) {

    static final RowCodec<ServiceSummary> CODEC = RowCodec.of(ServiceSummary::write, ServiceSummary::read);

    private static void write(ServiceSummary summary, MsgpackWriter out) {
        out.string(summary.name);
        out.int32(summary.instances);
        out.mapHeader(summary.tags.size());
        summary.tags.forEach((tag, count) -> {
            out.string(tag);
            out.int32(count);
        });
    }

    private static ServiceSummary read(MsgpackReader in) {
        String name = in.string();
        int instances = in.int32();
        Map<String, Integer> read = in.map(Codecs.INT);
        return new ServiceSummary(name, instances, read == null ? TagCounts.EMPTY : TagCounts.of(read));
    }
}

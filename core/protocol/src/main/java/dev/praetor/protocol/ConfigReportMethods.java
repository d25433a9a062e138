package dev.praetor.protocol;

import static dev.praetor.model.acl.rule.Access.READ;
import static dev.praetor.model.acl.rule.Access.WRITE;
import static dev.praetor.model.acl.rule.Resource.KEY;
import static dev.praetor.model.acl.rule.Resource.SERVICE;
import static dev.praetor.protocol.PermissionRule.check;
import static dev.praetor.protocol.PermissionRule.filter;
import static dev.praetor.protocol.PermissionRule.requireOnKey;

import dev.praetor.base.Bytes;
import dev.praetor.model.report.IndexedReports;
import dev.praetor.model.report.IndexedReportsCodec;
import dev.praetor.model.report.ReportListRequest;
import dev.praetor.model.report.ReportListRequestCodec;
import dev.praetor.model.report.ReportWrite;
import dev.praetor.model.report.ReportWriteCodec;
import dev.praetor.model.wire.Codecs;

/** The RPC methods for reports of which configuration each service instance has applied. */
public final class ConfigReportMethods {

    /** Stores or withdraws a report, and returns one of the outcomes in {@link ReportWrite}. */
    public static final Method<ReportWrite, String> APPLY = new Method<>(
            "ConfigReport.Apply",
            PermissionRules.of(
                    requireOnKey(READ, request -> Bytes.of(request.report().prefix())), check(SERVICE, WRITE)),
            RateClass.WRITE,
            Routing.<ReportWrite>write().harmlessToRepeat(),
            ReportWriteCodec.INSTANCE,
            Codecs.STRING);

    /** Lists reports with the health of their instances. */
    public static final Method<ReportListRequest, IndexedReports> LIST = new Method<>(
            "ConfigReport.List",
            PermissionRules.of(filter(SERVICE), filter(KEY)),
            RateClass.READ,
            Routing.read(),
            ReportListRequestCodec.INSTANCE,
            IndexedReportsCodec.INSTANCE);

    private ConfigReportMethods() {}
}

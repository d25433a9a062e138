package dev.praetor.protocol;

import static dev.praetor.model.acl.rule.Access.READ;
import static dev.praetor.model.acl.rule.Access.WRITE;
import static dev.praetor.model.acl.rule.Resource.ACL;
import static dev.praetor.model.acl.rule.Resource.OPERATOR;
import static dev.praetor.protocol.PermissionRule.require;

import dev.praetor.model.backup.BackupReport;
import dev.praetor.model.backup.BackupReportCodec;
import dev.praetor.model.backup.BackupReportRequest;
import dev.praetor.model.backup.BackupReportRequestCodec;
import dev.praetor.model.request.DCSpecificRequest;
import dev.praetor.model.request.DCSpecificRequestCodec;
import dev.praetor.model.wire.Codecs;
import java.util.List;

/** The RPC methods for scheduled snapshots. */
public final class BackupMethods {

    /** Lists the schedules. Does not block. */
    public static final Method<DCSpecificRequest, List<BackupReport>> LIST = new Method<>(
            "Praetor.Backups",
            PermissionRules.of(require(OPERATOR, READ)),
            RateClass.READ,
            Routing.read(),
            DCSpecificRequestCodec.INSTANCE,
            Codecs.list(BackupReportCodec.INSTANCE));

    /** Stores a snapshot agent's status. It needs the same permission as saving a snapshot. */
    public static final Method<BackupReportRequest, Boolean> REPORT = new Method<>(
            "Praetor.ReportBackups",
            PermissionRules.of(require(ACL, WRITE)),
            RateClass.WRITE,
            Routing.write(),
            BackupReportRequestCodec.INSTANCE,
            Codecs.BOOL);

    /** Returns the ID with which a snapshot agent marks this cluster's snapshots. */
    public static final Method<DCSpecificRequest, String> OWNER = new Method<>(
            "Praetor.BackupOwner",
            PermissionRules.of(require(ACL, WRITE)),
            RateClass.READ,
            Routing.read(),
            DCSpecificRequestCodec.INSTANCE,
            Codecs.STRING);

    private BackupMethods() {}
}

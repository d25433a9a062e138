package dev.praetor.model.backup;

import dev.praetor.model.request.AddressedWrite;
import dev.praetor.model.request.WriteRequest;
import dev.praetor.model.wire.GoStruct;
import dev.praetor.model.wire.Inline;

/** Replaces the report with the same lock key. A report without destinations deletes it. */
@GoStruct("BackupReportRequest")
public record BackupReportRequest(
        String datacenter, BackupReport report, @Inline WriteRequest writeRequest) implements AddressedWrite {}

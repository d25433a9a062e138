package dev.praetor.server.endpoint.migration;

import dev.praetor.base.reply.Reply;
import dev.praetor.model.migration.MigrationRequest;
import dev.praetor.model.migration.MigrationStatus;

/** Runs migrations on the leader. Thread-safe, and never blocks. Canceling a reply does not stop the operation. */
public interface MigrationControl {

    MigrationStatus status();

    /** Takes over from Consul. */
    Reply<MigrationStatus> run(MigrationRequest request);

    /** Hands the datacenter back to Consul. */
    Reply<MigrationStatus> back(MigrationRequest request);

    /** Puts one side in charge, and discards the writes that only the other has. */
    Reply<MigrationStatus> resolve(boolean keepPraetor);
}

package dev.praetor.state.peering;

import dev.praetor.model.feature.ClusterVersion;
import dev.praetor.model.feature.Feature;
import dev.praetor.model.peering.PeeringIdCodec;
import dev.praetor.model.peering.PeeringSyncCodec;
import dev.praetor.model.peering.PeeringWriteCodec;
import dev.praetor.model.peering.SecretsWriteCodec;
import dev.praetor.model.peering.TrustBundleWriteCodec;
import dev.praetor.model.wire.Codec;
import dev.praetor.state.catalog.ImportedCatalog;
import dev.praetor.state.command.CommandHandler;
import dev.praetor.state.command.CommandType;
import dev.praetor.state.schema.StateModule;
import dev.praetor.state.schema.TableDescriptor;
import java.util.List;
import java.util.Locale;

/** The tables and commands of cluster peering. */
public final class PeeringStateModule {

    /** Returns the peering's ID. */
    public static final CommandType WRITE =
            command("PEERING_WRITE", 35, PeeringWriteCodec.INSTANCE, PeeringStore::write);

    /** Removes a peering that is marked for deletion. */
    public static final CommandType DELETE =
            command("PEERING_DELETE", 36, PeeringIdCodec.INSTANCE, PeeringStore::delete);

    /** Records that the peer has deleted a peering. */
    public static final CommandType TERMINATE =
            command("PEERING_TERMINATE", 37, PeeringIdCodec.INSTANCE, PeeringStore::terminate);

    public static final CommandType TRUST_BUNDLE =
            command("PEERING_TRUST_BUNDLE_WRITE", 38, TrustBundleWriteCodec.INSTANCE, PeeringStore::writeBundle);

    public static final CommandType SECRETS =
            command("PEERING_SECRETS_WRITE", 40, SecretsWriteCodec.INSTANCE, PeeringStore::writeSecrets);

    /** Consul has no such command; it writes each imported node, instance and check separately. */
    public static final CommandType SYNC = command("PEERING_SYNC", 124, PeeringSyncCodec.INSTANCE, PeeringStore::sync);

    /** The catalog's snapshot records include the imported services. */
    public static final StateModule MODULE = new StateModule(
            List.of(
                    TableDescriptor.internal(ImportedCatalog.SERVICES),
                    TableDescriptor.exported(PeeringTables.PEERINGS, PeeringRecords.PEERINGS)
                            .loadedWith(Feature.PEERING)
                            .withIndexRow(),
                    TableDescriptor.exported(PeeringTables.BUNDLES, PeeringRecords.BUNDLES)
                            .loadedWith(Feature.PEERING)
                            .withIndexRow(),
                    TableDescriptor.exported(PeeringTables.SECRETS, PeeringRecords.SECRETS)
                            .loadedWith(Feature.PEERING),
                    TableDescriptor.internal(PeeringTables.CERTIFICATE)),
            List.of(WRITE, DELETE, TERMINATE, TRUST_BUNDLE, SECRETS, SYNC));

    private PeeringStateModule() {}

    private static <C extends Record> CommandType command(
            String name, int number, Codec<C> codec, CommandHandler<C> handler) {
        CommandHandler<C> afterAdoption = (command, transaction) -> {
            RestoredImports.adopt(transaction);
            return handler.apply(command, transaction);
        };
        return CommandType.of(
                        name,
                        number,
                        ClusterVersion.V4,
                        codec,
                        afterAdoption,
                        "fsm.peering",
                        _ -> name.substring("PEERING_".length()).toLowerCase(Locale.ROOT))
                .loading(Feature.PEERING);
    }
}

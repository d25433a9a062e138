package dev.praetor.server.fuzz;

import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeServiceBuilder;
import dev.praetor.model.peering.ImportedChanges;
import dev.praetor.model.peering.ImportedService;
import dev.praetor.model.peering.PeeringBuilder;
import dev.praetor.model.peering.PeeringId;
import dev.praetor.model.peering.PeeringSync;
import dev.praetor.model.peering.PeeringWrite;
import dev.praetor.model.peering.RemoteInfoCodec;
import dev.praetor.model.peering.SecretsWrite;
import dev.praetor.model.peering.TrustBundle;
import dev.praetor.model.peering.TrustBundleWrite;
import java.util.List;
import java.util.Random;

/** Generates peering commands over two peerings and one secret, so that they interact. */
final class PeeringInputs {

    private static final String SECRET = "secret";

    private PeeringInputs() {}

    static Record of(String type, Random random) {
        String id = "p" + random.nextInt(2);
        return switch (type) {
            case "PEERING_WRITE" ->
                new PeeringWrite(
                        random.nextInt(3) == 0 ? PeeringWrite.MARK_DELETED : PeeringWrite.GENERATE,
                        new PeeringBuilder().id(id).name(id).build(),
                        SECRET);
            case "PEERING_TRUST_BUNDLE_WRITE" ->
                new TrustBundleWrite(id, new TrustBundle("domain", "", List.of("root"), "", 0, 0));
            case "PEERING_SECRETS_WRITE" ->
                new SecretsWrite(id, SECRET, random.nextInt(4) == 0 ? "" : SECRET, RemoteInfoCodec.ZERO);
            case "PEERING_SYNC" ->
                switch (random.nextInt(5)) {
                    case 0 -> PeeringSync.ofList(id, List.of());
                    case 1, 2 ->
                        PeeringSync.ofChanges(
                                id,
                                new ImportedChanges(
                                        "web",
                                        service(random).all(),
                                        service(random).all()));
                    default -> PeeringSync.ofService(id, service(random));
                };
            default -> new PeeringId(id);
        };
    }

    private static ImportedService service(Random random) {
        String name = random.nextBoolean() ? "web" : "web-sidecar-proxy";
        CheckServiceNode instance = new CheckServiceNode(
                new NodeBuilder().node("n" + random.nextInt(2)).build(),
                new NodeServiceBuilder()
                        .id(name)
                        .service(name)
                        .port(random.nextInt(3))
                        .build(),
                List.of());
        return new ImportedService("", name, List.of(instance), 0);
    }
}

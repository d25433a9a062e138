package dev.praetor.envoy.testing;

import static dev.praetor.envoy.testing.Recordings.object;
import static dev.praetor.envoy.testing.Recordings.objects;

import dev.praetor.envoy.input.ImportedService;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.Instance;
import dev.praetor.envoy.input.PeerBundle;
import dev.praetor.model.catalog.ServiceAddress;
import dev.praetor.model.connect.SpiffeId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The peers of a scenario. Each has the datacenter {@code dc2}, and calls this cluster {@code two}. */
final class Peers {

    private final Map<String, PeerBundle> bundles = new TreeMap<>();
    private final Map<Input.Imported, ImportedService> imports = new LinkedHashMap<>();
    private final Map<String, List<ServiceAddress>> dialed = new HashMap<>();

    /**
     * Plays a step with the fields {@code Name}, {@code TrustDomain}, and optionally {@code Dial} and {@code Imports}.
     */
    void add(Object step) {
        Map<String, Object> peer = object(step);
        String name = (String) peer.get("Name");
        String domain = (String) peer.get("TrustDomain");
        bundles.put(name, new PeerBundle(name, domain, "<certificate spiffe://" + domain + ">"));
        if (peer.get("Dial") instanceof String host) {
            dialed.put("server.dc2.peering." + domain, List.of(new ServiceAddress(host, 9443)));
        }
        for (Map<String, Object> fields : objects(peer.get("Imports"))) {
            String service = (String) fields.get("Name");
            Instance gateway = new Instance(
                    service,
                    "dc2",
                    new ServiceAddress("127.0.0.2", 8443),
                    new ServiceAddress((String) fields.get("Address"), 9443),
                    Instance.Health.PASSING,
                    1,
                    false,
                    List.of("240.0.1." + (imports.size() + 1)),
                    1);
            ImportedService.Identity identity = new ImportedService.Identity(
                    (String) fields.getOrDefault("SNI", service + ".default.default.two.external." + domain),
                    List.of(
                            new SpiffeId.Service(domain, "dc2", service).uri(),
                            new SpiffeId.MeshGateway(domain, "dc2").uri()),
                    (String) fields.get("Protocol"));
            imports.put(
                    new Input.Imported(service, name), new ImportedService(List.of(gateway), Optional.of(identity)));
        }
    }

    List<PeerBundle> bundles(Predicate<String> peers) {
        return bundles.values().stream()
                .filter(bundle -> peers.test(bundle.peer()))
                .toList();
    }

    ImportedService imported(Input.Imported key) {
        return imports.getOrDefault(key, new ImportedService(List.of(), Optional.empty()));
    }

    List<Input.Imported> imports() {
        return List.copyOf(imports.keySet());
    }

    Map<String, List<ServiceAddress>> dialed() {
        return Map.copyOf(dialed);
    }
}

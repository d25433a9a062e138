package dev.praetor.envoy.gateway;

import dev.praetor.base.Lists;
import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.common.ListenerOptions;
import dev.praetor.envoy.inbound.EnforcingListener;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.envoy.input.WildcardService;
import dev.praetor.envoy.rbac.JwtKeys;
import dev.praetor.envoy.rbac.PolicyVersion;
import dev.praetor.envoy.resource.Derived;
import dev.praetor.envoy.resource.ListenerBody;
import dev.praetor.envoy.resource.Manifest;
import dev.praetor.envoy.resource.Reader;
import dev.praetor.envoy.resource.Resource;
import dev.praetor.envoy.resource.ResourceType;
import dev.praetor.envoy.resource.UnavailableException;
import dev.praetor.envoy.type.Message;
import dev.praetor.model.config.gateway.LinkedService;
import dev.praetor.model.config.gateway.TerminatingGatewayConfigEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Lists the resources of a terminating gateway. It presents the certificate of each linked service and enforces that
 * service's intentions. A service whose filter chain cannot be built accepts no connections, and the others go on.
 */
public final class TerminatingGateway {
    private TerminatingGateway() {}

    public static Manifest manifest(Reader reader, Proxy proxy) {
        Policy policy = new Policy(new Links(proxy.service()));
        return new Manifest.Builder()
                .addAll(Gateway.manifest(reader, proxy, TerminatingGateway::add))
                .replaceAll(key -> key.type() == ResourceType.LISTENER ? new EnforcingListener(key, policy) : key)
                .build();
    }

    /** Returns the version of the intentions of all linked services; empty while some are loading. */
    public static String policy(Reader reader, String gateway) {
        String version = reader.get(new Policy(new Links(gateway)));
        return version.equals(Policy.LOADING) ? "" : version;
    }

    public static List<String> services(Reader reader, String gateway) {
        return reader.get(new Links(gateway)).stream().map(LinkedService::name).toList();
    }

    private static void add(Gateway gateway) {
        Reader reader = gateway.reader();
        List<TerminatedService> services = reader.get(new Links(gateway.name())).stream()
                .map(link -> new TerminatedService(
                        link, gateway.datacenter(), gateway.settings().dialing(), gateway.options()))
                .toList();
        for (TerminatedService service : services) {
            String subject = "service " + GoQuote.quote(service.link().name());
            gateway.include(subject, service);
            gateway.report(subject, service.chains());
        }
        gateway.listenOnBindAddresses(_ -> new Body(services, gateway.options()));
    }

    /** The linked services in order of their names, with the wildcard expanded. */
    private record Links(String gateway) implements Derived<List<LinkedService>> {
        @Override
        public List<LinkedService> compute(Reader reader) {
            Map<String, LinkedService> links = new TreeMap<>();
            Gateway.entry(reader, Proxy.TERMINATING_GATEWAY, gateway, TerminatingGatewayConfigEntry.class)
                    .ifPresent(entry -> Lists.orEmpty(entry.services()).forEach(link -> links.put(link.name(), link)));
            LinkedService all = links.remove("*");
            if (all != null) {
                for (WildcardService service :
                        reader.get(new Input.WildcardServices(Proxy.TERMINATING_GATEWAY, gateway))) {
                    links.putIfAbsent(
                            service.name(),
                            new LinkedService(
                                    service.name(),
                                    all.caFile(),
                                    all.certFile(),
                                    all.keyFile(),
                                    all.sni(),
                                    all.disableAutoHostRewrite()));
                }
            }
            return List.copyOf(links.values());
        }
    }

    private record Policy(Links links) implements Derived<String> {
        static final String LOADING = "loading";

        @Override
        public String compute(Reader reader) {
            Map<String, String> versions = new TreeMap<>();
            boolean loading = false;
            for (LinkedService link : reader.get(links)) {
                try {
                    versions.put(link.name(), reader.get(new PolicyVersion(link.name())));
                } catch (UnavailableException e) {
                    loading |= e.waiting(); // Either way, the listener has no filter chain for the service.
                }
            }
            return loading
                    ? LOADING
                    : Resource.sha256(List.of(Message.of("metadata", versions).encode("envoy.config.core.v3.Node")));
        }
    }

    private record Body(List<TerminatedService> services, ListenerOptions options) implements Derived<ListenerBody> {
        @Override
        public ListenerBody compute(Reader reader) {
            // Envoy rejects a listener in which two filter chains have the same server name.
            Map<String, TerminatedService.Chain> chains = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
            UnavailableException waiting = null;
            for (TerminatedService service : services) {
                try {
                    reader.get(service.chains()).forEach(chain -> chains.putIfAbsent(chain.serverName(), chain));
                } catch (UnavailableException e) {
                    waiting = e.waiting() ? e : waiting;
                }
            }
            if (waiting != null && chains.isEmpty()) {
                throw waiting; // An Envoy that reconnects keeps serving meanwhile.
            }
            List<ListenerBody> fallbacks = chains.values().stream()
                    .map(TerminatedService.Chain::keys)
                    .filter(keys -> keys != JwtKeys.NONE)
                    .distinct()
                    .sorted(Comparator.reverseOrder())
                    .map(suspect -> listener(
                            chains.values().stream()
                                    .filter(chain -> chain.keys().compareTo(suspect) < 0)
                                    .toList(),
                            List.of()))
                    .toList();
            return listener(chains.values(), fallbacks);
        }

        private ListenerBody listener(Collection<TerminatedService.Chain> chains, List<ListenerBody> fallbacks) {
            List<String> routes = chains.stream()
                    .filter(TerminatedService.Chain::usesRds)
                    .map(TerminatedService.Chain::serverName)
                    .toList();
            List<Object> all = new ArrayList<>();
            chains.forEach(chain -> all.add(chain.encoded()));
            // Envoy closes a connection whose chain has no filters, and rejects a listener without any chain.
            all.add(Message.of("name", "unknown_server_name"));
            Message listener = options.listener("INBOUND", "")
                    .with("listener_filters", SniListeners.INSPECTOR)
                    .with("filter_chains", all);
            return new ListenerBody(listener.encode(ResourceType.LISTENER.messageType()), routes, fallbacks);
        }
    }
}

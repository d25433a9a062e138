package dev.praetor.envoy.gateway;

import dev.praetor.base.go.GoQuote;
import dev.praetor.envoy.input.Input;
import dev.praetor.envoy.input.Proxy;
import dev.praetor.model.connect.LeafRequest;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Chooses the DNS names of a gateway's own certificate. */
final class LeafNames {

    /** Keeps the signing request below the CA's limit. */
    private static final int MAX_CHARACTERS = 32_000;

    private static final String LABEL = "[a-z0-9]([a-z0-9-]*[a-z0-9])?";

    /** Routes may have other names, such as those with a port or an underscore, but Vault does not sign them. */
    private static final Pattern CERTIFIABLE = Pattern.compile("(\\*\\.)?(" + LABEL + "\\.)*" + LABEL);

    private LeafNames() {}

    /** Returns the wildcards for the DNS lookups of one kind, such as {@code *.ingress.consul}. */
    static List<String> wildcards(Gateway gateway, String kind) {
        return domains(gateway).stream()
                .flatMap(domain -> Stream.of(domain, gateway.datacenter() + "." + domain))
                .map(suffix -> "*." + kind + "." + suffix)
                .toList();
    }

    /** Leaves out the host names that the CA would reject, because one route must not stop the whole gateway. */
    static List<String> ofApiGateway(Gateway gateway, SortedSet<String> hosts) {
        Set<String> names = new LinkedHashSet<>(wildcards(gateway, Proxy.API_GATEWAY));
        List<String> domains = domains(gateway);
        int characters = 0;
        for (String given : hosts) {
            String host = given.endsWith(".") ? given.substring(0, given.length() - 1) : given;
            characters += host.length() + 4;
            if (characters > MAX_CHARACTERS) {
                gateway.manifest()
                        .warn("the gateway's certificate omits the host names from " + GoQuote.quote(host)
                                + " on, which exceed " + MAX_CHARACTERS
                                + " characters; give the listener its own certificates");
                break;
            }
            if (host.contains(".peering.") && host.contains(".consul")
                    || domains.stream().anyMatch(domain -> LeafRequest.mayNameAServer(host, domain))) {
                gateway.manifest()
                        .warn("the gateway's certificate omits " + GoQuote.quote(host) + ", which may name a server");
            } else if (LeafRequest.isHostName(host) && CERTIFIABLE.matcher(host).matches()) {
                names.add(host);
            } else if (!host.equals(ApiCertificates.ANY_HOST)) {
                gateway.manifest()
                        .warn("the gateway's certificate omits " + GoQuote.quote(given)
                                + ", which is not a valid host name for a certificate");
            }
        }
        return List.copyOf(names);
    }

    /** A name in a certificate must not end in a dot. */
    private static List<String> domains(Gateway gateway) {
        return gateway.reader().get(new Input.DnsDomains()).stream()
                .map(absolute -> absolute.substring(0, absolute.length() - 1))
                .toList();
    }
}

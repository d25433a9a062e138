package dev.praetor.agent.config;

import dev.praetor.agent.config.key.DnsKeys;
import dev.praetor.agent.config.key.Key;
import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoParseException;
import dev.praetor.base.go.GoQuote;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Builds and validates the DNS configuration (config.md sections 3 and 10.1). Not thread-safe. */
final class DnsBuilder {

    private static final long UNSIGNED_32_BITS = 0xffff_ffffL;

    /** Labels that are reserved directly below the domain. */
    private static final List<String> RESERVED = List.of("service", "connect", "node", "query", "addr");

    private final Settings settings;
    private final AddressTemplate template;

    DnsBuilder(Settings settings, AddressTemplate template) {
        this.settings = settings;
        this.template = template;
    }

    DnsConfig build(Map<String, Duration> serviceTtls) throws ConfigException {
        return new DnsConfig(
                settings.get(DnsKeys.DOMAIN),
                settings.get(DnsKeys.ALT_DOMAIN),
                recursors(),
                strategy(),
                settings.get(DnsKeys.RECURSOR_TIMEOUT),
                settings.get(DnsKeys.ALLOW_STALE),
                settings.get(DnsKeys.MAX_STALE),
                settings.get(DnsKeys.NODE_TTL),
                serviceTtls,
                settings.get(DnsKeys.ONLY_PASSING),
                settings.get(DnsKeys.A_RECORD_LIMIT),
                settings.get(DnsKeys.UDP_ANSWER_LIMIT),
                settings.get(DnsKeys.ENABLE_TRUNCATE),
                settings.get(DnsKeys.DISABLE_COMPRESSION),
                new DnsConfig.Soa(
                        soa(DnsKeys.SOA_REFRESH),
                        soa(DnsKeys.SOA_RETRY),
                        soa(DnsKeys.SOA_EXPIRE),
                        soa(DnsKeys.SOA_MIN_TTL)),
                settings.get(DnsKeys.NODE_META_TXT),
                settings.get(DnsKeys.USE_CACHE),
                settings.get(DnsKeys.CACHE_MAX_AGE));
    }

    private List<String> recursors() throws ConfigException {
        Set<String> found = new LinkedHashSet<>();
        for (String configured : settings.get(DnsKeys.RECURSORS)) {
            String expanded;
            try {
                expanded = template.expandWithRawError(configured);
            } catch (ConfigException e) {
                throw new ConfigException(
                        "Invalid DNS recursor template " + GoQuote.quote(configured) + ": " + e.getMessage());
            }
            for (String each : expanded.split("\\s+", -1)) {
                if (each.startsWith("unix://")) {
                    throw new ConfigException("DNS Recursors cannot be unix sockets: " + each);
                }
                if (!each.isEmpty()) {
                    found.add(each);
                }
            }
        }
        return List.copyOf(found);
    }

    /** {@link CollectedRules} rejects any other value. */
    private DnsConfig.RecursorStrategy strategy() {
        return settings.get(DnsKeys.RECURSOR_STRATEGY).equals("random")
                ? DnsConfig.RecursorStrategy.RANDOM
                : DnsConfig.RecursorStrategy.SEQUENTIAL;
    }

    /** Parses the service TTLs and adds invalid values to the collected errors. */
    static Map<String, Duration> serviceTtls(Settings settings, List<String> collected) {
        Map<String, Duration> ttls = new TreeMap<>();
        Settings.mapOf(settings.find(DnsKeys.SERVICE_TTL)).forEach((service, value) -> {
            String text = String.valueOf(value);
            try {
                ttls.put(service, GoDuration.parse(text));
            } catch (GoParseException e) {
                collected.add("dns_config.service_ttl[" + GoQuote.quote(service) + "]: invalid duration: "
                        + GoQuote.quote(text) + ": " + e.getMessage());
            }
        });
        return ttls;
    }

    /** Truncates to 32 bits, as Consul does. */
    private long soa(Key<Long> key) {
        return settings.get(key) & UNSIGNED_32_BITS;
    }

    /** Rejects an alternate domain that starts with a reserved label, because it would shadow other names. */
    static void checkAltDomain(String domain, String datacenter) throws ConfigException {
        int dot = domain.indexOf('.');
        String first = dot < 0 ? "" : domain.substring(0, dot);
        if (RESERVED.contains(first) || (!first.isEmpty() && first.equals(datacenter))) {
            throw new ConfigException(
                    "alt_domain cannot start with {" + String.join(",", RESERVED) + "," + datacenter + "}");
        }
    }
}

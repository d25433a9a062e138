package dev.praetor.agent.config;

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
                settings.text("domain", "consul."),
                settings.text("alt_domain", ""),
                recursors(),
                strategy(),
                settings.duration("dns_config.recursor_timeout", Duration.ofSeconds(2)),
                settings.flag("dns_config.allow_stale", true),
                settings.duration("dns_config.max_stale", Duration.ofDays(3650)),
                settings.duration("dns_config.node_ttl", Duration.ZERO),
                serviceTtls,
                settings.flag("dns_config.only_passing", false),
                settings.integer("dns_config.a_record_limit", 0),
                settings.integer("dns_config.udp_answer_limit", 3),
                settings.flag("dns_config.enable_truncate", false),
                settings.flag("dns_config.disable_compression", false),
                new DnsConfig.Soa(soa("refresh", 3600), soa("retry", 600), soa("expire", 86_400), soa("min_ttl", 0)),
                settings.flag("dns_config.enable_additional_node_meta_txt", true),
                settings.flag("dns_config.use_cache", false),
                settings.duration("dns_config.cache_max_age", Duration.ZERO));
    }

    private List<String> recursors() throws ConfigException {
        Set<String> found = new LinkedHashSet<>();
        for (String configured : settings.strings("recursors")) {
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
        return settings.text("dns_config.recursor_strategy", "").equals("random")
                ? DnsConfig.RecursorStrategy.RANDOM
                : DnsConfig.RecursorStrategy.SEQUENTIAL;
    }

    /** Parses the service TTLs and adds invalid values to the collected errors. */
    static Map<String, Duration> serviceTtls(Settings settings, List<String> collected) {
        Map<String, Duration> ttls = new TreeMap<>();
        Settings.mapOf(settings.find("dns_config.service_ttl")).forEach((service, value) -> {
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
    private long soa(String name, long defaultValue) {
        return settings.number("dns_config.soa." + name, defaultValue) & UNSIGNED_32_BITS;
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

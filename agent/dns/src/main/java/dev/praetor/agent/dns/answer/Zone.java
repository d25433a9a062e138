package dev.praetor.agent.dns.answer;

import dev.praetor.agent.dns.DnsSettings;
import dev.praetor.agent.dns.message.Data;
import dev.praetor.agent.dns.message.DnsName;
import dev.praetor.agent.dns.message.RecordTypes;
import dev.praetor.agent.dns.message.ResourceRecord;
import dev.praetor.agent.dns.message.ResponseCodes;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The agent's DNS domains: matches names to them and builds SOA records and negative responses (semantics.md 10.4 and
 * 10.5). Immutable.
 */
public final class Zone {

    private final DnsSettings settings;
    private final DnsName canonicalDomain;
    private final @Nullable DnsName canonicalAltDomain;

    public Zone(DnsSettings settings) {
        this.settings = settings;
        canonicalDomain = settings.domain().toLowerCase();
        DnsName altDomain = settings.altDomain();
        canonicalAltDomain = altDomain == null ? null : altDomain.toLowerCase();
    }

    /** Returns the longest configured domain that contains a name, or {@code null} if there is none. */
    public @Nullable DnsName domainOf(DnsName name) {
        DnsName altDomain = canonicalAltDomain;
        boolean inDomain = name.isAtOrBelow(canonicalDomain);
        if (altDomain != null
                && name.isAtOrBelow(altDomain)
                && (!inDomain || altDomain.length() > canonicalDomain.length())) {
            return altDomain;
        }
        return inDomain ? canonicalDomain : null;
    }

    /**
     * Returns the SOA record for a name. The alternate domain's apex, and names that spell that domain with uppercase
     * letters, get the main domain's record.
     */
    public ResourceRecord soa(DnsName name) {
        DnsName altDomain = canonicalAltDomain;
        boolean below = altDomain != null
                && name.length() > altDomain.length()
                && Objects.equals(domainOf(name), altDomain)
                && name.suffix(altDomain).equals(altDomain);
        return soaOf(below ? Objects.requireNonNull(altDomain) : canonicalDomain);
    }

    /** The SOA record of the main domain. */
    public ResourceRecord soa() {
        return soaOf(canonicalDomain);
    }

    private ResourceRecord soaOf(DnsName domain) {
        DnsSettings.Soa soa = settings.soa();
        return new ResourceRecord(
                domain,
                RecordTypes.SOA,
                soa.minimumTtl(),
                new Data.Authority(
                        subdomain(domain, "ns"),
                        subdomain(domain, "hostmaster"),
                        soa.refresh(),
                        soa.retry(),
                        soa.expire(),
                        soa.minimumTtl()));
    }

    private static DnsName subdomain(DnsName domain, String label) {
        DnsName name = domain.prepend(label);
        return name == null ? domain : name;
    }

    /** Returns an NXDOMAIN response. */
    public Draft nxdomain(DnsName name) {
        Draft draft = Draft.of(ResponseCodes.NAME_ERROR);
        draft.authority().add(soa(name));
        return draft;
    }

    /** Returns a NODATA response: the name exists but has no record of the type. */
    public Draft noData(DnsName name) {
        Draft draft = Draft.of(ResponseCodes.NO_ERROR);
        draft.authority().add(soa(name));
        return draft;
    }
}

package dev.praetor.model.config.rule;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.base.go.GoDuration;
import dev.praetor.base.go.GoQuote;
import dev.praetor.model.catalog.CheckServiceNodeSelectors;
import dev.praetor.model.config.chain.ServiceResolverConfigEntry;
import dev.praetor.model.config.chain.ServiceResolverFailover;
import dev.praetor.model.config.chain.ServiceResolverFailoverTarget;
import dev.praetor.model.config.chain.ServiceResolverRedirect;
import dev.praetor.model.config.chain.ServiceResolverSubset;
import dev.praetor.model.filter.Filter;
import dev.praetor.model.filter.FilterException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Rules for {@code service-resolver}. */
final class ResolverRules {

    private static final int SUBSET_LENGTH = 63;
    private static final String ENTERPRISE = " requires Consul Enterprise";

    private final ServiceResolverConfigEntry entry;

    private ResolverRules(ServiceResolverConfigEntry entry) {
        this.entry = entry;
    }

    static ServiceResolverConfigEntry validate(ServiceResolverConfigEntry entry) {
        new ResolverRules(entry).require();
        return entry;
    }

    private void require() {
        EntryValidation.require(!entry.name().isEmpty(), "Name is required");
        EntryValidation.requireNoErrors(EntryValidation.metaErrors(entry.meta()));
        sorted(entry.subsets()).forEach(ResolverRules::requireSubset);
        String defaultSubset = entry.defaultSubset();
        EntryValidation.require(
                defaultSubset.isEmpty() || isSubset(defaultSubset),
                "DefaultSubset " + GoQuote.quote(defaultSubset) + " is not a valid subset");
        ProxyDefaultsRules.requireNoPriority(entry.prioritizeByLocality());
        Map<String, ServiceResolverFailover> failovers = sorted(entry.failover());
        if (entry.redirect() != null) {
            requireRedirect(entry.redirect(), !failovers.isEmpty());
        }
        failovers.forEach(this::requireFailover);
        requirePositive("ConnectTimeout", entry.connectTimeout());
        requirePositive("RequestTimeout", entry.requestTimeout());
        if (entry.loadBalancer() != null) {
            LoadBalancerRules.require(entry.loadBalancer());
        }
    }

    private static <T> Map<String, T> sorted(@Nullable Map<String, T> map) {
        return map == null ? Map.of() : new TreeMap<>(map);
    }

    private boolean isSubset(String name) {
        return entry.subsets() != null && entry.subsets().containsKey(name);
    }

    private static void requireSubset(String name, ServiceResolverSubset subset) {
        EntryValidation.require(!name.isEmpty(), "Subset defined with empty name");
        EntryValidation.require(
                isLabel(name),
                "Subset " + GoQuote.quote(name)
                        + " is invalid: must be 63 characters or fewer, begin or end with lower case alphanumeric"
                        + " characters, and contain lower case alphanumeric characters or '-' in between");
        if (subset.filter().isEmpty()) {
            return;
        }
        try {
            Filter.compile(subset.filter(), CheckServiceNodeSelectors.ALL);
        } catch (FilterException e) {
            // Reject only syntax errors. The filter is evaluated later against instances, which may have other fields.
            EntryValidation.require(
                    !e.isSyntax(),
                    "Filter for subset " + GoQuote.quote(name) + " is not a valid expression: " + e.message());
        }
    }

    private static boolean isLabel(String name) {
        return name.length() <= SUBSET_LENGTH
                && !name.startsWith("-")
                && !name.endsWith("-")
                && name.chars()
                        .allMatch(each -> each == '-' || each >= '0' && each <= '9' || each >= 'a' && each <= 'z');
    }

    private void requireRedirect(ServiceResolverRedirect to, boolean hasFailover) {
        requireUnset("Redirect: ", "Partition", to.partition());
        requireUnset("Redirect: ", "Namespace", to.namespace());
        requireUnset("Redirect: ", "SamenessGroup", to.samenessGroup());
        EntryValidation.require(!hasFailover, "Redirect and Failover cannot both be set");
        boolean peer = !to.peer().isEmpty();
        boolean subset = !to.serviceSubset().isEmpty();
        EntryValidation.require(
                peer || subset || !to.service().isEmpty() || !to.datacenter().isEmpty(), "Redirect is empty");
        EntryValidation.require(!peer || !subset, "Redirect.Peer cannot be set with Redirect.ServiceSubset");
        EntryValidation.require(
                !peer || to.datacenter().isEmpty(), "Redirect.Peer cannot be set with Redirect.Datacenter");
        if (to.service().isEmpty()) {
            EntryValidation.require(!subset, "Redirect.ServiceSubset defined without Redirect.Service");
            EntryValidation.require(!peer, "Redirect.Peer defined without Redirect.Service");
        } else if (subset && to.service().equals(entry.name())) {
            EntryValidation.require(
                    isSubset(to.serviceSubset()),
                    "Redirect.ServiceSubset " + GoQuote.quote(to.serviceSubset()) + " is not a valid subset of "
                            + GoQuote.quote(entry.name()));
        }
    }

    private static void requireUnset(String location, String field, String value) {
        EntryValidation.require(value.isEmpty(), location + "Setting " + field + ENTERPRISE);
    }

    private void requireFailover(String subset, ServiceResolverFailover to) {
        String location = "Bad Failover[" + GoQuote.quote(subset) + "]";
        List<ServiceResolverFailoverTarget> targets = orEmpty(to.targets());
        List<String> datacenters = orEmpty(to.datacenters());
        requireUnset(location + ": ", "Namespace", to.namespace());
        requireUnset(location + ": ", "SamenessGroup", to.samenessGroup());
        EntryValidation.require(
                subset.equals(EntryValidation.ALL) || isSubset(subset), location + ": not a valid subset subset");
        EntryValidation.require(
                !to.service().isEmpty()
                        || !to.serviceSubset().isEmpty()
                        || !targets.isEmpty()
                        || !datacenters.isEmpty(),
                location
                        + ": one of Service, ServiceSubset, Namespace, Targets, SamenessGroup, or Datacenters is"
                        + " required");
        EntryValidation.require(
                to.policy() == null || to.policy().mode().isEmpty(),
                location + ": Setting failover policies" + ENTERPRISE);
        requireOwnSubset(location + ": ", to.service(), to.serviceSubset(), to.service());
        EntryValidation.require(
                targets.isEmpty() || datacenters.isEmpty(), location + ": Targets cannot be set with Datacenters");
        EntryValidation.require(
                targets.isEmpty() || to.serviceSubset().isEmpty(),
                location + ": Targets cannot be set with ServiceSubset");
        EntryValidation.require(
                targets.isEmpty() || to.service().isEmpty(), location + ": Targets cannot be set with Service");
        for (int index = 0; index < targets.size(); index++) {
            requireTarget(location + ".Targets[" + index + "]: ", targets.get(index));
        }
        EntryValidation.require(!datacenters.contains(""), location + ".Datacenters: found empty datacenter");
    }

    private void requireTarget(String location, ServiceResolverFailoverTarget target) {
        requireUnset(location, "Partition", target.partition());
        requireUnset(location, "Namespace", target.namespace());
        boolean peer = !target.peer().isEmpty();
        EntryValidation.require(
                !peer || target.serviceSubset().isEmpty(), location + "Peer cannot be set with ServiceSubset");
        EntryValidation.require(
                !peer || target.datacenter().isEmpty(), location + "Peer cannot be set with Datacenter");
        requireOwnSubset(location, target.service(), target.serviceSubset(), entry.name());
    }

    private void requireOwnSubset(String location, String service, String subset, String reportedService) {
        boolean sameService = service.isEmpty() || service.equals(entry.name());
        EntryValidation.require(
                subset.isEmpty() || !sameService || isSubset(subset),
                location + "ServiceSubset " + GoQuote.quote(subset) + " is not a valid subset of "
                        + GoQuote.quote(reportedService));
    }

    private static void requirePositive(String field, Duration timeout) {
        EntryValidation.require(
                !timeout.isNegative(), "Bad " + field + " '" + GoDuration.format(timeout) + "', must be >= 0");
    }
}

package dev.praetor.client;

import java.util.List;
import java.util.stream.Stream;

/**
 * Selects instances of a service, for lookups, watches and balancers.
 *
 * {@snippet lang = java :
 * Lookup v2 = Lookup.service("orders").tag("v2").filter("Service.Meta.zone == \"a\"");
 * List<Instance> instances = client.services().instances(v2);
 * }
 *
 * <p>Immutable: each setter returns a copy. For stale reads, see {@link PraetorClient#stale}.
 */
public final class Lookup {
    private final String service;
    private final List<String> tags;
    private final String filter;
    private final boolean includesWarning;

    private Lookup(String service, List<String> tags, String filter, boolean includesWarning) {
        this.service = service;
        this.tags = tags;
        this.filter = filter;
        this.includesWarning = includesWarning;
    }

    /**
     * Selects all instances of a service.
     *
     * @param name the service name, such as {@code orders}
     * @return the lookup
     */
    public static Lookup service(String name) {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("The service name must not be empty.");
        }
        return new Lookup(name, List.of(), "", false);
    }

    /**
     * Requires a tag, in addition to any that are already required.
     *
     * @param tag the tag, such as {@code v2}
     * @return a modified copy
     */
    public Lookup tag(String tag) {
        if (tag.isEmpty()) {
            throw new IllegalArgumentException("The tag must not be empty.");
        }
        return new Lookup(service, Stream.concat(tags.stream(), Stream.of(tag)).toList(), filter, includesWarning);
    }

    /**
     * Requires a filter expression to match, in addition to any earlier one. The servers evaluate it.
     *
     * @param expression an expression over {@code Service}, {@code Node} and {@code Checks}, such as {@code
     *     Node.Meta.zone == "a"}
     * @return a modified copy
     */
    public Lookup filter(String expression) {
        String both = filter.isEmpty() ? expression : "(" + filter + ") and (" + expression + ")";
        return new Lookup(service, tags, both, includesWarning);
    }

    /**
     * Counts instances with the status {@link Health#WARNING} as healthy, as DNS does. They have their warning weight,
     * and are skipped if it is 0.
     *
     * @return a modified copy
     */
    public Lookup includeWarning() {
        return new Lookup(service, tags, filter, true);
    }

    /**
     * Returns the service to look up.
     *
     * @return the service name
     */
    public String service() {
        return service;
    }

    /**
     * Returns the required tags.
     *
     * @return the tags, in the order they were added
     */
    public List<String> tags() {
        return tags;
    }

    /**
     * Returns the filter expression.
     *
     * @return the expression, or an empty string if there is none
     */
    public String filter() {
        return filter;
    }

    /**
     * Returns whether instances with a warning count as healthy.
     *
     * @return {@code true} after {@link #includeWarning}
     */
    public boolean includesWarning() {
        return includesWarning;
    }

    /** Returns the service name, tags and filter. */
    @Override
    public String toString() {
        return service + (tags.isEmpty() ? "" : " with tags " + tags) + (filter.isEmpty() ? "" : " where " + filter);
    }
}

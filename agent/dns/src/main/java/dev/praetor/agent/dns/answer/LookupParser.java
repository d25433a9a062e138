package dev.praetor.agent.dns.answer;

import dev.praetor.agent.dns.message.RecordTypes;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Parses names in the agent's domains (semantics.md 10.1 and 10.2). Immutable. */
public final class LookupParser {

    private static final Set<String> KINDS =
            Set.of("service", "connect", "virtual", "ingress", "api-gateway", "node", "query", "addr");

    private static final String PORT = "port";

    private static final Lookup NOT_FOUND = new Lookup.NotFound();

    private final String localDatacenter;

    public LookupParser(String localDatacenter) {
        this.localDatacenter = localDatacenter;
    }

    /**
     * Parses a name.
     *
     * @param rawLabels the labels before the domain
     */
    public Lookup parse(List<String> rawLabels, int type) {
        List<String> labels =
                rawLabels.stream().map(label -> label.toLowerCase(Locale.ROOT)).toList();
        for (int i = labels.size() - 1; i >= 0; i--) {
            if (KINDS.contains(labels.get(i)) && !isPortName(labels, i)) {
                return parse(labels.get(i), labels.subList(0, i), labels.subList(i + 1, labels.size()));
            }
        }
        // The label "service" may be missing: _web._tcp.consul.
        boolean shortForm = type == RecordTypes.SRV
                && labels.size() >= 2
                && labels.get(0).startsWith("_")
                && labels.get(1).startsWith("_");
        return shortForm
                ? parse("service", labels.subList(0, 2), labels.subList(2, labels.size()))
                : emptyNonTerminal(labels);
    }

    /** A port may be named like a kind, as in {@code db.service.query.port}. */
    private static boolean isPortName(List<String> labels, int index) {
        return index >= 1 && labels.get(index - 1).equals("service") && hasPort(labels.subList(index, labels.size()));
    }

    /** Returns whether the labels start with {@code <name>.port}. */
    private static boolean hasPort(List<String> labels) {
        return labels.size() >= 2 && labels.get(1).equals(PORT);
    }

    /**
     * Parses a name that has only locality labels. Resolvers that minimize query names (RFC 9156) must see that it
     * exists (RFC 8020), or they never query the services below it.
     */
    private Lookup emptyNonTerminal(List<String> locality) {
        if (hasPort(locality)) {
            return emptyNonTerminal(locality.subList(2, locality.size()));
        }
        // In port.dc and port.peer, the label names a datacenter or peer.
        if (!locality.isEmpty()
                && locality.getFirst().equals(PORT)
                && !locality.equals(List.of(PORT, "dc"))
                && !isPeer(locality)) {
            return emptyNonTerminal(locality.subList(1, locality.size()));
        }
        boolean local = locality.equals(List.of("dc")) || locality.equals(List.of("peer")) || isPeer(locality);
        String datacenter = local ? localDatacenter : datacenter(locality);
        return datacenter == null ? NOT_FOUND : new Lookup.EmptyNonTerminal(datacenter);
    }

    private Lookup parse(String kind, List<String> subject, List<String> locality) {
        if (subject.isEmpty()) {
            return emptyNonTerminal(locality);
        }
        if (kind.equals("service") && hasPort(locality)) {
            Lookup lookup = parse(kind, subject, locality.subList(2, locality.size()));
            return lookup instanceof Lookup.Service service && service.port().isEmpty()
                    ? service.withPort(locality.getFirst())
                    : NOT_FOUND;
        }
        if (kind.equals("addr")) {
            return address(subject);
        }
        if (kind.equals("virtual")) {
            if (locality.size() == 1 || isPeer(locality)) {
                return new Lookup.Virtual(subject.getLast(), locality.getFirst());
            }
            return datacenter(locality) == null ? NOT_FOUND : new Lookup.Virtual(subject.getLast(), "");
        }
        String datacenter = datacenter(locality);
        if (kind.equals("connect") && isPeer(locality)) {
            datacenter = localDatacenter;
        }
        if (kind.equals("node") && isPeer(locality)) {
            return new Lookup.Node(String.join(".", subject), localDatacenter, locality.getFirst());
        }
        if (kind.equals("service") && isPeer(locality)) {
            Lookup.Service local = service(subject, localDatacenter, false);
            return new Lookup.Service(
                    local.name(), local.tag(), localDatacenter, false, false, "", locality.getFirst(), "");
        }
        if (datacenter == null) {
            return NOT_FOUND;
        }
        return switch (kind) {
            case "service" -> service(subject, datacenter, locality.size() <= 1);
            case "connect" -> new Lookup.Service(subject.getLast(), "", datacenter, true, false);
            case "ingress" -> new Lookup.Service(subject.getLast(), "", datacenter, false, false, "ingress-gateway");
            case "api-gateway" -> new Lookup.Service(subject.getLast(), "", datacenter, false, false, kind);
            case "node" -> new Lookup.Node(String.join(".", subject), datacenter);
            case "query" -> locality.size() > 1 ? NOT_FOUND : new Lookup.Prepared(query(subject), datacenter);
            default -> NOT_FOUND;
        };
    }

    private static Lookup.Service service(List<String> subject, String datacenter, boolean canonical) {
        if (subject.size() == 2
                && subject.get(0).startsWith("_")
                && subject.get(1).startsWith("_")) {
            String tag = subject.get(1).substring(1);
            return new Lookup.Service(
                    subject.get(0).substring(1), tag.equals("tcp") ? "" : tag, datacenter, false, canonical);
        }
        String tag = String.join(".", subject.subList(0, subject.size() - 1));
        return new Lookup.Service(subject.getLast(), tag, datacenter, false, canonical);
    }

    /** A prepared query's name may contain dots. In the RFC 2782 form, the protocol is ignored. */
    private static String query(List<String> subject) {
        boolean service = subject.size() >= 2
                && subject.getFirst().startsWith("_")
                && subject.getLast().startsWith("_");
        return service
                ? String.join(".", subject.subList(0, subject.size() - 1)).substring(1)
                : String.join(".", subject);
    }

    /**
     * Returns the datacenter from a single label or from {@code <name>.dc} pairs, the local datacenter if there are no
     * labels, or {@code null} if they are invalid.
     */
    private @Nullable String datacenter(List<String> locality) {
        if (locality.isEmpty()) {
            return localDatacenter;
        }
        if (locality.size() == 1) {
            return locality.getFirst();
        }
        boolean pairs = locality.size() == 2 || locality.size() == 4;
        if (!pairs) {
            return null;
        }
        for (int i = 1; i < locality.size(); i += 2) {
            if (!locality.get(i).equals("dc")) {
                return null;
            }
        }
        return locality.get(locality.size() - 2);
    }

    /** Returns whether the labels name a peer. */
    private static boolean isPeer(List<String> locality) {
        return locality.size() == 2 && locality.get(1).equals("peer");
    }

    private static Lookup address(List<String> subject) {
        if (subject.size() != 1) {
            return NOT_FOUND;
        }
        String digits = subject.getFirst();
        if (digits.length() != 8 && digits.length() != 32) {
            return NOT_FOUND;
        }
        try {
            return new Lookup.Address(HexFormat.of().parseHex(digits));
        } catch (IllegalArgumentException e) {
            return NOT_FOUND;
        }
    }
}

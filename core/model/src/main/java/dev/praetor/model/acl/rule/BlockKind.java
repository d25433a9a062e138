package dev.praetor.model.acl.rule;

import dev.praetor.base.go.GoQuote;
import java.util.List;
import java.util.stream.Stream;

/** A kind of named rule block, such as <code>key "a" { policy = "read" }</code> or its {@code key_prefix} variant. */
record BlockKind(Resource resource, boolean isPrefix) {

    /** In the order in which Consul checks them. */
    static final List<BlockKind> ALL = Stream.of(
                    Resource.AGENT,
                    Resource.KEY,
                    Resource.NODE,
                    Resource.SERVICE,
                    Resource.SESSION,
                    Resource.EVENT,
                    Resource.QUERY)
            .flatMap(resource -> Stream.of(new BlockKind(resource, false), new BlockKind(resource, true)))
            .toList();

    /** Returns the keyword that opens the block. */
    String key() {
        return isPrefix ? resource.text() + "_prefix" : resource.text();
    }

    /** Formats a rule as a Go struct literal, as Consul's errors do. */
    String toGoLiteral(String name, String policy, String intentions) {
        String struct = switch (resource) {
            case AGENT -> "AgentRule{Node:%s, Policy:%s}";
            case EVENT -> "EventRule{Event:%s, Policy:%s}";
            case KEY -> "KeyRule{Prefix:%s, Policy:%s, EnterpriseRule:acl.EnterpriseRule{}}";
            case NODE -> "NodeRule{Name:%s, Policy:%s, EnterpriseRule:acl.EnterpriseRule{}}";
            case QUERY -> "PreparedQueryRule{Prefix:%s, Policy:%s}";
            case SERVICE -> "ServiceRule{Name:%s, Policy:%s, Intentions:%s, EnterpriseRule:acl.EnterpriseRule{}}";
            case SESSION -> "SessionRule{Node:%s, Policy:%s}";
            default -> throw new IllegalStateException(resource.text() + " rules do not take a name");
        };
        return "&acl." + struct.formatted(GoQuote.quote(name), GoQuote.quote(policy), GoQuote.quote(intentions));
    }
}

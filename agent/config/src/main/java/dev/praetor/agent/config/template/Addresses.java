package dev.praetor.agent.config.template;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** A list of interface addresses, passed between template functions. Immutable. */
record Addresses(List<InterfaceAddress> all) {

    Addresses where(Predicate<InterfaceAddress> filter) {
        return new Addresses(all.stream().filter(filter).toList());
    }

    /** Returns the addresses without prefix lengths, separated by spaces. */
    String strings() {
        return all.stream().map(each -> each.subnet().address()).collect(Collectors.joining(" "));
    }

    String first() {
        return all.isEmpty() ? "" : all.getFirst().subnet().address();
    }

    @Override
    public String toString() {
        return all.stream().map(InterfaceAddress::toString).collect(Collectors.joining(" ", "[", "]"));
    }
}

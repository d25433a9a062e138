package dev.praetor.agent.config.template;

import dev.praetor.base.go.GoParseException;
import dev.praetor.base.go.GoQuote;
import dev.praetor.model.filter.GoRegexp;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Implements {@code include} and {@code exclude}. As in go-sockaddr, each value in {@code "10.0.0.0/8|192.168.0.0/16"}
 * is applied separately and the results are concatenated, so {@code exclude} with several networks still returns their
 * addresses. Immutable.
 */
final class Filters {

    private final SpecialNetworks special;

    Filters(SpecialNetworks special) {
        this.special = special;
    }

    /**
     * @param include true to keep the matching addresses, false to keep the others
     */
    Addresses filter(boolean include, String selector, String argument, Addresses from) throws TemplateException {
        List<Predicate<InterfaceAddress>> expected = switch (selector.toLowerCase(Locale.ROOT)) {
            case "address" ->
                List.of(matches("address", argument, each -> each.subnet().toString()));
            case "name" -> List.of(matches("name", argument, InterfaceAddress::interfaceName));
            case "port" -> List.of(matches("port", argument, each -> "0"));
            case "flag", "flags" -> List.of(new FlagFilter(special, argument));
            case "size" -> List.of(size(argument, from));
            case "network" -> networks(argument);
            case "rfc", "rfcs" -> rfcs(argument);
            case "type" -> types(argument);
            default ->
                throw new TemplateException(
                        "invalid " + (include ? "include" : "exclude") + " selector " + GoQuote.quote(selector));
        };
        // Type filters iterate over addresses first; all other filters iterate over values first.
        boolean byAddress = selector.equalsIgnoreCase("type");
        List<InterfaceAddress> matching = new ArrayList<>();
        if (byAddress) {
            from.all().forEach(each -> expected.forEach(predicate -> addIfMatches(include, predicate, each, matching)));
        } else {
            expected.forEach(predicate -> from.all().forEach(each -> addIfMatches(include, predicate, each, matching)));
        }
        return new Addresses(List.copyOf(matching));
    }

    private static void addIfMatches(
            boolean include,
            Predicate<InterfaceAddress> expected,
            InterfaceAddress each,
            List<InterfaceAddress> matching) {
        if (expected.test(each) == include) {
            matching.add(each);
        }
    }

    private static Predicate<InterfaceAddress> matches(
            String selectorName, String expression, Function<InterfaceAddress, String> text) throws TemplateException {
        GoRegexp compiled;
        try {
            compiled = GoRegexp.compile(expression);
        } catch (GoParseException e) {
            throw new TemplateException("Unable to compile " + selectorName + " regexp " + GoQuote.quote(expression)
                    + ": " + e.getMessage());
        }
        return each -> compiled.isFoundIn(text.apply(each));
    }

    private static Predicate<InterfaceAddress> size(String bits, Addresses from) throws TemplateException {
        if (!bits.matches("[0-9]{1,9}")) {
            throw new TemplateException("invalid exclude size argument (" + GoQuote.quote(bits)
                    + "): strconv.ParseUint: parsing " + GoQuote.quote(bits) + ": invalid syntax");
        }
        int size = Integer.parseInt(bits);
        for (InterfaceAddress each : from.all()) {
            if (size > each.subnet().width()) {
                throw new TemplateException(
                        "mask size out of bounds for " + Attributes.type(each.subnet()) + " address: " + size);
            }
        }
        return each -> each.subnet().prefix() == size;
    }

    private static List<Predicate<InterfaceAddress>> networks(String argument) throws TemplateException {
        List<Predicate<InterfaceAddress>> all = new ArrayList<>();
        for (String text : argument.split("\\|", -1)) {
            IpPrefix network = IpPrefix.parse(text);
            if (network == null) {
                throw new TemplateException(
                        "unable to create an IP address from " + GoQuote.quote(text) + ": invalid IPAddr " + text);
            }
            all.add(each -> network.contains(each.subnet()));
        }
        return all;
    }

    private List<Predicate<InterfaceAddress>> rfcs(String argument) throws TemplateException {
        List<Predicate<InterfaceAddress>> all = new ArrayList<>();
        for (String rfc : argument.split("\\|", -1)) {
            if (!special.hasRfc(rfc)) {
                throw new TemplateException(
                        "unable to lookup RFC number " + GoQuote.quote(rfc) + ": unsupported RFC " + rfc);
            }
            all.add(each -> special.contains(rfc, each.subnet()));
        }
        return all;
    }

    private static List<Predicate<InterfaceAddress>> types(String argument) throws TemplateException {
        List<Predicate<InterfaceAddress>> all = new ArrayList<>();
        for (String type : argument.toLowerCase(Locale.ROOT).split("\\|", -1)) {
            all.add(
                    switch (type) {
                        case "ip" -> each -> true;
                        case "ipv4" -> each -> each.subnet().isIpv4();
                        case "ipv6" -> each -> !each.subnet().isIpv4();
                        case "unix" -> each -> false;
                        default ->
                            throw new TemplateException(
                                    "unsupported type " + GoQuote.quote(type) + " " + GoQuote.quote(argument));
                    });
        }
        return all;
    }
}

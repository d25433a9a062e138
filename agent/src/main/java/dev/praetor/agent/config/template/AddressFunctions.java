package dev.praetor.agent.config.template;

import static dev.praetor.agent.config.template.Function.Type.ADDRESSES;
import static dev.praetor.agent.config.template.Function.Type.ANYTHING;
import static dev.praetor.agent.config.template.Function.Type.COUNT;
import static dev.praetor.agent.config.template.Function.Type.NUMBER;
import static dev.praetor.agent.config.template.Function.Type.TEXT;

import dev.praetor.base.go.GoQuote;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The go-sockaddr functions, over one machine's addresses and default route. Immutable. */
final class AddressFunctions {

    private final Addresses all;
    private final LocalHost host;
    private final SpecialNetworks special = SpecialNetworks.load();
    private final Filters filters = new Filters(special);
    private final Order order;

    AddressFunctions(LocalHost host) {
        this.host = host;
        this.all = new Addresses(host.addresses());
        this.order = new Order(special, host.defaultInterface());
    }

    Addresses all() {
        return all;
    }

    /** All functions by name. */
    Map<String, Function> byName() {
        Map<String, Function> functions = new HashMap<>();
        functions.put("GetAllInterfaces", Function.of(in -> all));
        functions.put("GetDefaultInterfaces", Function.of(in -> ofDefaultRoute()));
        functions.put("GetPrivateInterfaces", Function.of(in -> reachable(true)));
        functions.put("GetPublicInterfaces", Function.of(in -> reachable(false)));
        functions.put("GetPrivateIP", Function.of(in -> reachable(true).first()));
        functions.put("GetPublicIP", Function.of(in -> reachable(false).first()));
        functions.put("GetPrivateIPs", Function.of(in -> everywhere(true).strings()));
        functions.put("GetPublicIPs", Function.of(in -> everywhere(false).strings()));
        functions.put(
                "GetInterfaceIP",
                Function.of(in -> ofInterface(text(in, 0), true).first(), TEXT));
        functions.put(
                "GetInterfaceIPs",
                Function.of(in -> ofInterface(text(in, 0), false).strings(), TEXT));
        functions.put("include", filter(true));
        functions.put("exclude", filter(false));
        functions.put("sort", Function.of(in -> order.sort(text(in, 0), addresses(in, 1)), TEXT, ADDRESSES));
        functions.put("unique", Function.of(in -> unique(text(in, 0), addresses(in, 1)), TEXT, ADDRESSES));
        functions.put(
                "limit", Function.of(in -> limit(number(in, 0), addresses(in, 1).all()), COUNT, ADDRESSES));
        functions.put(
                "offset",
                Function.of(in -> offset(number(in, 0), addresses(in, 1).all()), NUMBER, ADDRESSES));
        functions.put(
                "math", Function.of(in -> math(text(in, 0), text(in, 1), addresses(in, 2)), TEXT, TEXT, ADDRESSES));
        functions.put(
                "join", Function.of(in -> join(text(in, 0), text(in, 1), addresses(in, 2)), TEXT, TEXT, ADDRESSES));
        functions.put("attr", Function.of(in -> attribute(text(in, 0), in.get(1)), TEXT, ANYTHING));
        functions.put("Attr", functions.get("attr"));
        return functions;
    }

    private Function filter(boolean include) {
        return Function.of(
                in -> filters.filter(include, text(in, 0), text(in, 1), addresses(in, 2)), TEXT, TEXT, ADDRESSES);
    }

    private Addresses ofDefaultRoute() throws TemplateException {
        if (host.defaultInterface().isEmpty()) {
            throw new TemplateException("No default interface found");
        }
        return all.where(each -> each.interfaceName().equals(host.defaultInterface()));
    }

    /** Returns the routable addresses, with the default route's interface first and IPv4 before IPv6. */
    private Addresses reachable(boolean isPrivate) throws TemplateException {
        Addresses up =
                all.where(each -> each.flags().contains(InterfaceFlag.UP) && special.isForwardable(each.subnet()));
        return order.sort("default,type,size", up).where(each -> special.isPrivate(each.subnet()) == isPrivate);
    }

    /** Returns the private or public addresses of all interfaces, including those that are down. */
    private Addresses everywhere(boolean isPrivate) throws TemplateException {
        return order.sort("type,size", all)
                .where(each -> special.isPrivate(each.subnet()) == isPrivate
                        && (!isPrivate || special.isForwardable(each.subnet())));
    }

    /**
     * Returns the addresses of the matching interfaces.
     *
     * @param name an unanchored regular expression
     */
    private Addresses ofInterface(String name, boolean forwardable) throws TemplateException {
        Addresses found = filters.filter(true, "name", name, all);
        return order.sort("type,size", forwardable ? found.where(each -> special.isForwardable(each.subnet())) : found);
    }

    private static Addresses unique(String by, Addresses from) throws TemplateException {
        boolean byName = by.equalsIgnoreCase("name");
        if (!byName && !by.equalsIgnoreCase("address")) {
            throw new TemplateException("unsupported unique constraint " + GoQuote.quote(by));
        }
        List<InterfaceAddress> kept = new ArrayList<>();
        String last = "";
        for (InterfaceAddress each : from.all()) {
            String key = byName ? each.interfaceName() : each.subnet().toString();
            if (!key.equals(last)) {
                kept.add(each);
            }
            last = key;
        }
        return new Addresses(List.copyOf(kept));
    }

    private static Addresses limit(long max, List<InterfaceAddress> from) {
        return new Addresses(from.subList(0, (int) Math.min(max, from.size())));
    }

    private static Addresses offset(long offset, List<InterfaceAddress> from) throws TemplateException {
        if (Math.abs(offset) > from.size()) {
            throw new TemplateException("unable to seek past the end of the interface array: offset ("
                    + Math.abs(offset) + ") exceeds the number of interfaces (" + from.size() + ")");
        }
        return new Addresses(from.subList((int) (offset < 0 ? from.size() + offset : offset), from.size()));
    }

    private static Addresses math(String operation, String value, Addresses from) throws TemplateException {
        String kind = operation.toLowerCase(Locale.ROOT);
        List<InterfaceAddress> changed = new ArrayList<>();
        for (InterfaceAddress each : from.all()) {
            try {
                changed.add(new InterfaceAddress(each.interfaceName(), each.flags(), math(kind, value, each.subnet())));
            } catch (TemplateException e) {
                throw new TemplateException(
                        "unable to perform an IPMath operation on " + each.subnet() + ": " + e.text());
            }
        }
        return new Addresses(List.copyOf(changed));
    }

    private static Subnet math(String kind, String value, Subnet subnet) throws TemplateException {
        boolean mask = kind.equals("mask");
        if (!mask && !kind.equals("address") && !kind.equals("network")) {
            throw new TemplateException("unsupported math operation: " + GoQuote.quote(kind));
        }
        if (!value.matches(mask ? "[0-9]{1,9}" : "[+-][0-9]{1,18}")) {
            throw new TemplateException(
                    mask || value.matches("\\s*[+-].*")
                            ? "unable to convert " + GoQuote.quote(value) + " to int for operation "
                                    + GoQuote.quote(kind)
                            : "sign (+/-) is required for operation " + GoQuote.quote(kind));
        }
        long number = Long.parseLong(value);
        if (mask) {
            if (number > subnet.width()) {
                throw new TemplateException("parameter for operation \"mask\" on "
                        + Attributes.type(subnet).toLowerCase(Locale.ROOT) + " addresses must be between 0 and "
                        + subnet.width());
            }
            return subnet.masked((int) number);
        }
        return kind.equals("address") ? subnet.plus(number) : subnet.at(number);
    }

    private static String join(String name, String separator, Addresses from) throws TemplateException {
        List<String> strings = new ArrayList<>();
        for (InterfaceAddress each : from.all()) {
            strings.add(Attributes.of(each, name));
        }
        return String.join(separator, strings);
    }

    /** Returns an attribute of an address, or of the first address in a list. */
    private static String attribute(String name, @Nullable Object of) throws TemplateException {
        return switch (of) {
            case InterfaceAddress address -> Attributes.of(address, name);
            case Addresses addresses ->
                addresses.all().isEmpty() ? "" : Attributes.of(addresses.all().getFirst(), name);
            case null, default ->
                throw new TemplateException("unable to obtain attribute " + name + " from type " + Values.type(of)
                        + " (" + Values.shown(of) + ")");
        };
    }

    private static String text(List<@Nullable Object> in, int at) {
        return String.valueOf(in.get(at));
    }

    private static long number(List<@Nullable Object> in, int at) {
        return Long.parseLong(text(in, at));
    }

    private static Addresses addresses(List<@Nullable Object> in, int at) {
        return in.get(at) instanceof Addresses addresses ? addresses : new Addresses(List.of());
    }
}

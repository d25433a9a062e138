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
    private final SpecialNetworks specialNetworks = SpecialNetworks.load();
    private final Filters filters = new Filters(specialNetworks);
    private final Order order;

    AddressFunctions(LocalHost host) {
        this.host = host;
        this.all = new Addresses(host.addresses());
        this.order = new Order(specialNetworks, host.defaultInterface());
    }

    Addresses all() {
        return all;
    }

    /** All functions by name. */
    Map<String, Function> byName() {
        Map<String, Function> functions = new HashMap<>();
        functions.put("GetAllInterfaces", Function.of(args -> all));
        functions.put("GetDefaultInterfaces", Function.of(args -> ofDefaultRoute()));
        functions.put("GetPrivateInterfaces", Function.of(args -> routable(true)));
        functions.put("GetPublicInterfaces", Function.of(args -> routable(false)));
        functions.put("GetPrivateIP", Function.of(args -> routable(true).first()));
        functions.put("GetPublicIP", Function.of(args -> routable(false).first()));
        functions.put("GetPrivateIPs", Function.of(args -> onAllInterfaces(true).strings()));
        functions.put("GetPublicIPs", Function.of(args -> onAllInterfaces(false).strings()));
        functions.put(
                "GetInterfaceIP",
                Function.of(args -> ofInterface(text(args, 0), true).first(), TEXT));
        functions.put(
                "GetInterfaceIPs",
                Function.of(args -> ofInterface(text(args, 0), false).strings(), TEXT));
        functions.put("include", filter(true));
        functions.put("exclude", filter(false));
        functions.put("sort", Function.of(args -> order.sort(text(args, 0), addresses(args, 1)), TEXT, ADDRESSES));
        functions.put("unique", Function.of(args -> unique(text(args, 0), addresses(args, 1)), TEXT, ADDRESSES));
        functions.put(
                "limit",
                Function.of(args -> limit(number(args, 0), addresses(args, 1).all()), COUNT, ADDRESSES));
        functions.put(
                "offset",
                Function.of(args -> offset(number(args, 0), addresses(args, 1).all()), NUMBER, ADDRESSES));
        functions.put(
                "math",
                Function.of(args -> math(text(args, 0), text(args, 1), addresses(args, 2)), TEXT, TEXT, ADDRESSES));
        functions.put(
                "join",
                Function.of(args -> join(text(args, 0), text(args, 1), addresses(args, 2)), TEXT, TEXT, ADDRESSES));
        functions.put("attr", Function.of(args -> attribute(text(args, 0), args.get(1)), TEXT, ANYTHING));
        functions.put("Attr", functions.get("attr"));
        return functions;
    }

    private Function filter(boolean include) {
        return Function.of(
                args -> filters.filter(include, text(args, 0), text(args, 1), addresses(args, 2)),
                TEXT,
                TEXT,
                ADDRESSES);
    }

    private Addresses ofDefaultRoute() throws TemplateException {
        if (host.defaultInterface().isEmpty()) {
            throw new TemplateException("No default interface found");
        }
        return all.where(each -> each.interfaceName().equals(host.defaultInterface()));
    }

    /** Returns the routable addresses, with the default route's interface first and IPv4 before IPv6. */
    private Addresses routable(boolean isPrivate) throws TemplateException {
        Addresses up = all.where(
                each -> each.flags().contains(InterfaceFlag.UP) && specialNetworks.isForwardable(each.subnet()));
        return order.sort("default,type,size", up).where(each -> specialNetworks.isPrivate(each.subnet()) == isPrivate);
    }

    /** Returns the private or public addresses of all interfaces, including those that are down. */
    private Addresses onAllInterfaces(boolean isPrivate) throws TemplateException {
        return order.sort("type,size", all)
                .where(each -> specialNetworks.isPrivate(each.subnet()) == isPrivate
                        && (!isPrivate || specialNetworks.isForwardable(each.subnet())));
    }

    /**
     * Returns the addresses of the matching interfaces.
     *
     * @param name an unanchored regular expression
     */
    private Addresses ofInterface(String name, boolean forwardable) throws TemplateException {
        Addresses found = filters.filter(true, "name", name, all);
        return order.sort(
                "type,size", forwardable ? found.where(each -> specialNetworks.isForwardable(each.subnet())) : found);
    }

    private static Addresses unique(String by, Addresses from) throws TemplateException {
        boolean byName = by.equalsIgnoreCase("name");
        if (!byName && !by.equalsIgnoreCase("address")) {
            throw new TemplateException("unsupported unique constraint " + GoQuote.quote(by));
        }
        List<InterfaceAddress> distinct = new ArrayList<>();
        String last = "";
        for (InterfaceAddress each : from.all()) {
            String key = byName ? each.interfaceName() : each.subnet().toString();
            if (!key.equals(last)) {
                distinct.add(each);
            }
            last = key;
        }
        return new Addresses(List.copyOf(distinct));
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

    private static IpPrefix math(String kind, String value, IpPrefix subnet) throws TemplateException {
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
    private static String attribute(String name, @Nullable Object target) throws TemplateException {
        return switch (target) {
            case InterfaceAddress address -> Attributes.of(address, name);
            case Addresses addresses ->
                addresses.all().isEmpty() ? "" : Attributes.of(addresses.all().getFirst(), name);
            case null, default ->
                throw new TemplateException("unable to obtain attribute " + name + " from type " + Values.type(target)
                        + " (" + Values.format(target) + ")");
        };
    }

    private static String text(List<@Nullable Object> args, int index) {
        return String.valueOf(args.get(index));
    }

    private static long number(List<@Nullable Object> args, int index) {
        return Long.parseLong(text(args, index));
    }

    private static Addresses addresses(List<@Nullable Object> args, int index) {
        return args.get(index) instanceof Addresses addresses ? addresses : new Addresses(List.of());
    }
}

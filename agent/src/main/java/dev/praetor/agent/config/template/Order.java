package dev.praetor.agent.config.template;

import dev.praetor.base.go.GoQuote;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * Implements {@code sort}. Some criteria are not total orders: "address" does not order IPv4 against IPv6. Insertion
 * sort tolerates that and matches Go for up to twelve addresses. Immutable.
 */
final class Order {

    private final SpecialNetworks special;
    private final String defaultInterface;

    Order(SpecialNetworks special, String defaultInterface) {
        this.special = special;
        this.defaultInterface = defaultInterface;
    }

    /**
     * @param criteria sort keys in priority order, such as {@code "default,-type,size"}; a minus reverses a key
     */
    Addresses sort(String criteria, Addresses from) throws TemplateException {
        Comparator<InterfaceAddress> order = (_, _) -> 0;
        for (String criterion : criteria.split(",", -1)) {
            order = order.thenComparing(comparator(criterion));
        }
        List<InterfaceAddress> sorted = new ArrayList<>();
        for (InterfaceAddress each : from.all()) {
            int place = sorted.size();
            while (place > 0 && order.compare(each, sorted.get(place - 1)) < 0) {
                place--;
            }
            sorted.add(place, each);
        }
        return new Addresses(List.copyOf(sorted));
    }

    private Comparator<InterfaceAddress> comparator(String criterion) throws TemplateException {
        String name = criterion.strip().toLowerCase(Locale.ROOT);
        boolean reverse = name.startsWith("-");
        Comparator<InterfaceAddress> order = switch (reverse || name.startsWith("+") ? name.substring(1) : name) {
            case "address" -> Order::byAddress;
            case "default" -> Comparator.comparing(each -> !each.interfaceName().equals(defaultInterface));
            case "name" -> Comparator.comparing(InterfaceAddress::interfaceName);
            case "port" -> (_, _) -> 0;
            case "private" -> this::byPrivate;
            case "size" -> Order::bySize;
            case "type" -> Comparator.comparingInt(each -> each.subnet().width());
            default -> throw new TemplateException("unknown sort type: " + GoQuote.quote(criterion));
        };
        return reverse ? (one, other) -> -order.compare(one, other) : order;
    }

    private static int byAddress(InterfaceAddress one, InterfaceAddress other) {
        return one.subnet().width() == other.subnet().width()
                ? one.subnet().value().compareTo(other.subnet().value())
                : 0;
    }

    /** Larger networks first. */
    private static int bySize(InterfaceAddress one, InterfaceAddress other) {
        return one.subnet().width() == other.subnet().width()
                ? Integer.compare(one.subnet().prefix(), other.subnet().prefix())
                : 0;
    }

    private int byPrivate(InterfaceAddress one, InterfaceAddress other) {
        boolean first = special.isPrivate(one.subnet());
        if (one.subnet().width() != other.subnet().width()) {
            return first ? -1 : 0;
        }
        return Boolean.compare(special.isPrivate(other.subnet()), first);
    }
}

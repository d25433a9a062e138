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
            int index = sorted.size();
            while (index > 0 && order.compare(each, sorted.get(index - 1)) < 0) {
                index--;
            }
            sorted.add(index, each);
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
        // reversed() would swap the arguments, which gives another result because byPrivate is not antisymmetric.
        return reverse ? (a, b) -> Integer.compare(0, order.compare(a, b)) : order;
    }

    private static int byAddress(InterfaceAddress a, InterfaceAddress b) {
        return a.subnet().width() == b.subnet().width()
                ? a.subnet().value().compareTo(b.subnet().value())
                : 0;
    }

    /** Larger networks first. */
    private static int bySize(InterfaceAddress a, InterfaceAddress b) {
        return a.subnet().width() == b.subnet().width()
                ? Integer.compare(a.subnet().prefix(), b.subnet().prefix())
                : 0;
    }

    private int byPrivate(InterfaceAddress a, InterfaceAddress b) {
        boolean first = special.isPrivate(a.subnet());
        if (a.subnet().width() != b.subnet().width()) {
            return first ? -1 : 0;
        }
        return Boolean.compare(special.isPrivate(b.subnet()), first);
    }
}

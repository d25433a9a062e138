package dev.praetor.bench.sweep;

/**
 * The amount of data in a sweep.
 *
 * @param services the number of services with ten instances each
 * @param big the number of instances of the service {@code big}
 * @param meshed the number of services with sidecars and config entries
 * @param policies the number of ACL policies, and of sessions
 * @param queries the number of prepared queries, and of exported services
 * @param local the number of services in the client agent's file; as many are registered through its API
 * @param batch the number of keys or files in a tree that one operation changes
 */
public record Size(
        int nodes, int services, int big, int keys, int meshed, int policies, int queries, int local, int batch) {

    public static final Size SMALL = new Size(20, 8, 20, 200, 4, 10, 5, 5, 20);
    public static final Size LARGE = new Size(2000, 1700, 3000, 50_000, 100, 500, 200, 250, 2000);

    /** Throws IllegalArgumentException if there is no such size. */
    public static Size named(String name) {
        return switch (name) {
            case "small" -> SMALL;
            case "large" -> LARGE;
            default -> throw new IllegalArgumentException("-size must be small or large, not " + name);
        };
    }
}

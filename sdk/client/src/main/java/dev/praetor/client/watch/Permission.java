package dev.praetor.client.watch;

/**
 * A read permission that a token needs before the absence of a result can be trusted.
 *
 * @param resource the resource as an ACL policy names it, such as {@code key} or {@code service}
 * @param name the name of the resource; empty for a rule that covers all names
 */
public record Permission(String resource, String name) {
    public static Permission key(String key) {
        return new Permission("key", key);
    }

    /** The permission to read every key that currently exists under a prefix. */
    public static Permission existingKeys(String prefix) {
        return new Permission("key_prefix", prefix);
    }

    public static Permission service(String name) {
        return new Permission("service", name);
    }

    public static Permission node(String name) {
        return new Permission("node", name);
    }

    boolean isPrefix() {
        return resource.equals("key_prefix");
    }

    @Override
    public String toString() {
        if (isPrefix()) {
            return "key:read on keys that start with \"" + name + "\"";
        }
        return resource + ":read on " + (name.isEmpty() ? "all " + resource + "s" : "\"" + name + "\"");
    }
}

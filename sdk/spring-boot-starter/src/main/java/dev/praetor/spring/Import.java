package dev.praetor.spring;

import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.config.ConfigDataResource;

/** A key prefix or a document that {@code spring.config.import} names or implies. Immutable. */
final class Import extends ConfigDataResource {

    static final String SCHEME = "praetor:";

    /** How the keys become properties. */
    enum Format {
        /** A prefix with single keys and documents. */
        TREE,
        /** A prefix whose keys are all single keys, whatever their names. */
        KEY_VALUE,
        YAML,
        JSON,
        PROPERTIES;

        /** Returns the format of a document, or null if the key does not have the extension of one. */
        static @Nullable Format ofDocument(String key) {
            int dot = key.lastIndexOf('.');
            return switch (dot > key.lastIndexOf('/') + 1 ? key.substring(dot).toLowerCase(Locale.ROOT) : "") {
                case ".yml", ".yaml" -> YAML;
                case ".json" -> JSON;
                case ".properties" -> PROPERTIES;
                default -> null;
            };
        }
    }

    /** Why the keys are imported. Only those that the application has named have to exist. */
    enum Origin {
        NAMED,
        CONVENTION,
        CONVENTION_PROFILE,
        PROFILE
    }

    private final String name;
    private final Format format;
    private final Origin origin;
    private final boolean required;

    /** @param prefix the key prefix, ending with a slash */
    Import(String prefix, boolean required) {
        this(prefix, Format.TREE, Origin.NAMED, required);
    }

    /** @param name the key of a document, or a prefix that ends with a slash */
    Import(String name, Format format, Origin origin, boolean required) {
        if (!name.contains("/") || name.startsWith("/")) {
            throw new IllegalArgumentException("Cannot import " + SCHEME + name + ". It must be under a prefix without"
                    + " a leading slash, such as config/. Add a trailing slash if it is a prefix itself.");
        }
        this.name = name;
        this.format = format;
        this.origin = origin;
        this.required = required;
    }

    String name() {
        return name;
    }

    /** Returns the prefix to watch. Documents under one prefix share a watch, so that they change together. */
    String prefix() {
        return name.substring(0, name.lastIndexOf('/') + 1);
    }

    Format format() {
        return format;
    }

    Origin origin() {
        return origin;
    }

    boolean isRequired() {
        return required;
    }

    /** Returns whether this is one of the locations that a required {@code praetor-consul:} import stands for. */
    boolean isInRequiredLayout() {
        return required && (origin == Origin.CONVENTION || origin == Origin.CONVENTION_PROFILE);
    }

    /** Returns the keys of this import among those under its prefix. */
    SortedMap<String, String> select(SortedMap<String, String> keys) {
        if (name.equals(prefix())) {
            return keys;
        }
        String text = keys.get(name);
        return text == null ? Collections.emptySortedMap() : new TreeMap<>(Map.of(name, text));
    }

    /** Spring loads equal resources only once. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Import location && name.equals(location.name);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public String toString() {
        return SCHEME + name;
    }
}

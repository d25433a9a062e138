package dev.praetor.spring;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySources;

/**
 * An empty property source that marks the place of an import. The import's documents come right before it.
 *
 * <p>Spring Cloud's {@code POST /actuator/refresh} resolves all imports again, and replaces each property source with
 * the new one of the same name. That swaps one empty anchor for another, and leaves the accepted values alone.
 */
final class ImportAnchor extends MapPropertySource {

    private final Import location;

    ImportAnchor(Import location) {
        super(location.toString(), Map.of());
        this.location = location;
    }

    /** Returns the imports in order of precedence. It uses a lookup, because a library may have wrapped the anchors. */
    static List<Import> importsIn(PropertySources sources) {
        return sources.stream()
                .filter(ImportedProperties::isImported)
                .map(source -> source.getProperty(source.getName()))
                .filter(Import.class::isInstance)
                .map(Import.class::cast)
                .toList();
    }

    @Override
    public @Nullable Object getProperty(String name) {
        return name.equals(getName()) ? location : null;
    }
}

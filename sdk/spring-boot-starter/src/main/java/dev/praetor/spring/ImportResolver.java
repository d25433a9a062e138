package dev.praetor.spring;

import dev.praetor.spring.Import.Format;
import dev.praetor.spring.Import.Origin;
import java.util.List;
import org.springframework.boot.context.config.ConfigData;
import org.springframework.boot.context.config.ConfigDataLoader;
import org.springframework.boot.context.config.ConfigDataLoaderContext;
import org.springframework.boot.context.config.ConfigDataLocation;
import org.springframework.boot.context.config.ConfigDataLocationResolver;
import org.springframework.boot.context.config.ConfigDataLocationResolverContext;
import org.springframework.boot.context.config.Profiles;

/**
 * Lets Spring place an {@link ImportAnchor} for each import among the property sources. {@link ImportLoader} adds the
 * keys.
 *
 * <p>Reading the keys here does not work. Spring resolves an import in {@code application.yml} before it has read
 * {@code application-prod.yml}, so the address and token in that file would be ignored, and the application would load
 * its configuration from the wrong cluster.
 */
final class ImportResolver implements ConfigDataLocationResolver<Import>, ConfigDataLoader<Import> {

    @Override
    public boolean isResolvable(ConfigDataLocationResolverContext context, ConfigDataLocation location) {
        return location.hasPrefix(Import.SCHEME) || location.hasPrefix(ConsulLayout.SCHEME);
    }

    @Override
    public List<Import> resolve(ConfigDataLocationResolverContext context, ConfigDataLocation location) {
        return location.hasPrefix(Import.SCHEME) ? List.of(named(context, location)) : List.of();
    }

    /** As with a file, importing {@code shop.yml} also imports {@code shop-prod.yml} under the profile {@code prod}. */
    @Override
    public List<Import> resolveProfileSpecific(
            ConfigDataLocationResolverContext context, ConfigDataLocation location, Profiles profiles) {
        if (location.hasPrefix(ConsulLayout.SCHEME)) {
            if (!location.getNonPrefixedValue(ConsulLayout.SCHEME).isBlank()) {
                throw new IllegalArgumentException("Cannot import " + location + ". Write nothing after the colon. Set"
                        + " the address in praetor.addresses, and the keys in spring.cloud.consul.config.");
            }
            return new ConsulLayout(context.getBinder(), isRequired(context, location)).imports(profiles.getAccepted());
        }
        Import base = named(context, location);
        if (base.format() == Format.TREE) {
            return List.of();
        }
        int dot = base.name().lastIndexOf('.');
        return profiles.getAccepted().stream()
                .map(profile -> new StringBuilder(base.name())
                        .insert(dot, "-" + profile)
                        .toString())
                .map(key -> new Import(key, base.format(), Origin.PROFILE, base.isRequired()))
                .toList();
    }

    private static Import named(ConfigDataLocationResolverContext context, ConfigDataLocation location) {
        String name = location.getNonPrefixedValue(Import.SCHEME).strip();
        if (name.isEmpty() || name.startsWith("/") || name.contains("${") || name.contains(";")) {
            throw new IllegalArgumentException("Cannot import " + location + ". Expected one key prefix or document"
                    + " without a leading slash or an unresolved placeholder, such as praetor:config/orders/.");
        }
        Format document = Format.ofDocument(name);
        return document != null
                ? new Import(name, document, Origin.NAMED, isRequired(context, location))
                : new Import(name.endsWith("/") ? name : name + "/", isRequired(context, location));
    }

    private static boolean isRequired(ConfigDataLocationResolverContext context, ConfigDataLocation location) {
        return !location.isOptional()
                && !context.getBinder()
                        .bind("spring.config.on-not-found", String.class)
                        .orElseGet(() -> "fail")
                        .equalsIgnoreCase("ignore");
    }

    @Override
    public ConfigData load(ConfigDataLoaderContext context, Import location) {
        List<ImportAnchor> anchor = List.of(new ImportAnchor(location));
        return location.origin() == Origin.PROFILE || location.origin() == Origin.CONVENTION_PROFILE
                ? new ConfigData(anchor, ConfigData.Option.PROFILE_SPECIFIC)
                : new ConfigData(anchor);
    }
}

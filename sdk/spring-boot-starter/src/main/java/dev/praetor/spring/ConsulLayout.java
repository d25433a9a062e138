package dev.praetor.spring;

import dev.praetor.spring.Import.Format;
import dev.praetor.spring.Import.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.util.StringUtils;

/** Finds the keys that Spring Cloud Consul would read, from that library's own properties. */
record ConsulLayout(Binder binder, boolean required) {

    static final String SCHEME = "praetor-consul:";

    private static final String SETTINGS = "spring.cloud.consul.config.";

    /** The values of {@code spring.cloud.consul.config.format}. */
    enum Storage {
        KEY_VALUE,
        YAML,
        PROPERTIES,
        FILES
    }

    /** Returns the imports. A later one overrides an earlier one. */
    List<Import> imports(List<String> profiles) {
        Storage storage = binder.bind(SETTINGS + "format", Storage.class).orElseGet(() -> Storage.KEY_VALUE);
        // File names usually have a hyphen before the profile, as Spring's own do.
        List<String> separators = binder.bind(SETTINGS + "profile-separator", String.class)
                .map(List::of)
                .orElseGet(() -> storage == Storage.FILES ? List.of("-", ",") : List.of(","));
        List<Import> imports = new ArrayList<>();
        for (String context : contexts()) {
            imports.addAll(imports(context, storage, Origin.CONVENTION));
            for (String profile : profiles) {
                separators.forEach(
                        each -> imports.addAll(imports(context + each + profile, storage, Origin.CONVENTION_PROFILE)));
            }
        }
        return imports.stream().distinct().toList();
    }

    private List<String> contexts() {
        String[] prefixes = binder.bind(SETTINGS + "prefixes", String[].class)
                .orElseGet(() -> new String[] {setting("prefix", "config")});
        String application =
                binder.bind("spring.application.name", String.class).orElseGet(() -> "application");
        List<String> names = List.of(setting("default-context", "application"), setting("name", application));
        return Stream.of(prefixes)
                .flatMap(prefix -> names.stream().map(name -> (prefix + "/" + name).replace("//", "/")))
                .map(context -> StringUtils.trimLeadingCharacter(context, '/'))
                .toList();
    }

    private List<Import> imports(String context, Storage storage, Origin origin) {
        String data = context + "/" + setting("data-key", "data");
        return switch (storage) {
            case KEY_VALUE -> List.of(new Import(context + "/", Format.KEY_VALUE, origin, required));
            case YAML -> List.of(new Import(data, Format.YAML, origin, required));
            case PROPERTIES -> List.of(new Import(data, Format.PROPERTIES, origin, required));
            case FILES ->
                Stream.of(context + ".yml", context + ".yaml", context + ".properties")
                        .map(key -> new Import(key, Objects.requireNonNull(Format.ofDocument(key)), origin, required))
                        .toList();
        };
    }

    private String setting(String name, String defaultValue) {
        return binder.bind(SETTINGS + name, String.class).orElseGet(() -> defaultValue);
    }
}

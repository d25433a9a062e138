package dev.praetor.spring;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * The {@code praetor.*} properties that are newer than {@link PraetorProperties}. Its records are released, and another
 * component would break record patterns.
 *
 * @param service Registration of this application.
 * @param discovery Load balancing of calls to other services.
 */
@ConfigurationProperties("praetor")
record AddedProperties(
        @DefaultValue Service service, @DefaultValue Discovery discovery) {

    private static final List<String> NAMES =
            List.of("praetor.service.health-group", "praetor.discovery.include-warning");

    /**
     * More {@code praetor.service.*} properties.
     *
     * @param healthGroup Actuator health group that the instance's check follows. Defaults to readiness, if that group
     *     exists. If empty, the check follows only the availability state.
     */
    record Service(@Nullable String healthGroup) {}

    /**
     * More {@code praetor.discovery.*} properties.
     *
     * @param includeWarning Whether instances with a check in the warning state receive calls.
     */
    record Discovery(@DefaultValue("false") boolean includeWarning) {}

    /** Marks these properties as bound, so that {@link PraetorProperties} does not reject them as unknown. */
    static final class KnownNames extends AbstractBindHandler {

        KnownNames(BindHandler parent) {
            super(parent);
        }

        @Override
        public void onFinish(
                ConfigurationPropertyName name, Bindable<?> target, BindContext context, @Nullable Object result)
                throws Exception {
            if (target.getType().toClass() == PraetorProperties.class) {
                for (String added : NAMES) {
                    super.onSuccess(ConfigurationPropertyName.of(added), Bindable.of(String.class), context, "");
                }
            }
            super.onFinish(name, target, context, result);
        }
    }
}

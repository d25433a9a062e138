package dev.praetor.model.wire;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A field that Praetor or a later release of Consul adds to a struct of Consul 1.21. It is a nullable value or a string,
 * and appears in msgpack only when set, so other messages match Consul's. Consul 1.21 skips it.
 */
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.RECORD_COMPONENT)
public @interface Addition {

    /** Whether the field is also part of the JSON encoding. */
    boolean json() default false;
}

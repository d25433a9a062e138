package dev.praetor.model.wire;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** An embedded struct, whose fields are flattened into the record. */
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.RECORD_COMPONENT)
public @interface Inline {
    /** Whether the struct also exists in Go, so that error paths include its name. */
    boolean inGo() default true;
}

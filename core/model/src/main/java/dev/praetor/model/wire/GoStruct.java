package dev.praetor.model.wire;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a record that mirrors a Go struct. The build generates {@code <Name>Codec} and, for more than five components,
 * {@code <Name>Builder}.
 */
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface GoStruct {
    /**
     * The Go name, as JSON decoding errors print it; with a package in front ({@code api.Weights}) where that is not
     * {@code structs}.
     */
    String value();

    /**
     * Whether unknown JSON keys are ignored even in strict mode. Nested structs inherit this unless they have their own
     * decoder.
     */
    boolean lenient() default false;

    /**
     * Whether the Go type has a custom JSON decoder built on a type alias. Errors about its fields then omit the struct
     * name, and their paths include {@code Alias} unless the key was an alias.
     */
    boolean ownDecoder() default false;

    /** Fields of the Go struct that are always nil here: written so in msgpack, ignored when read, never in JSON. */
    String[] nilFields() default {};

    /** JSON keys that are accepted but ignored. In strict mode, the {@link EnterpriseKeys} among them must be empty. */
    String[] droppedKeys() default {};

    /** The Go type in errors about the whole value, where the name does not give it. */
    String type() default "";
}

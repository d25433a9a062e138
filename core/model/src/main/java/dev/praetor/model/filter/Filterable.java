package dev.praetor.model.filter;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a record that filter expressions can select from. The build generates {@code <Name>Selectors}, with a selector
 * under the Go name of each component that is neither embedded nor {@link NotFilterable}.
 */
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.TYPE)
public @interface Filterable {}

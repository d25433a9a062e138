package dev.praetor.codec;

import javax.lang.model.element.Element;
import javax.lang.model.type.TypeMirror;

/** Thrown when a component's type has no wire encoding. */
final class UnsupportedTypeException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final transient Element component;

    UnsupportedTypeException(Element component, TypeMirror type) {
        super(component + " is a " + type + ", which has no wire encoding");
        this.component = component;
    }

    Element component() {
        return component;
    }
}

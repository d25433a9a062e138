package dev.praetor.codec;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.lang.model.AnnotatedConstruct;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.Elements;
import org.jspecify.annotations.Nullable;

/** Reads a record's declaration into a {@link GoStructModel}. */
final class StructReader {

    private static final Set<String> RESERVED_LOCALS = Set.of("in", "out", "next", "value");

    private final Elements elements;

    StructReader(Elements elements) {
        this.elements = elements;
    }

    /**
     * Returns the model of a record.
     *
     * @throws UnsupportedTypeException if a component's type has no wire encoding
     */
    GoStructModel read(TypeElement record) {
        String goName = text(record, TypeNames.GO_STRUCT, "value");
        return new GoStructModel(
                elements.getPackageOf(record).getQualifiedName().toString(),
                record.getSimpleName().toString(),
                goName.substring(goName.indexOf('.') + 1),
                goType(record),
                Boolean.parseBoolean(text(record, TypeNames.GO_STRUCT, "lenient")),
                Boolean.parseBoolean(text(record, TypeNames.GO_STRUCT, "ownDecoder")),
                mirror(record, TypeNames.FILTERABLE) != null,
                strings(record, TypeNames.GO_STRUCT, "nilFields"),
                strings(record, TypeNames.GO_STRUCT, "droppedKeys"),
                components(record, "", "", "", false));
    }

    private String goType(TypeElement record) {
        String type = text(record, TypeNames.GO_STRUCT, "type");
        if (!type.isEmpty()) {
            return type;
        }
        String goName = text(record, TypeNames.GO_STRUCT, "value");
        return goName.indexOf('.') >= 0 ? goName : "structs." + goName;
    }

    private List<Component> components(
            TypeElement record, String accessor, String localPrefix, String embeddedIn, boolean inSkipped) {
        List<Component> components = new ArrayList<>();
        for (RecordComponentElement component : record.getRecordComponents()) {
            components.add(component(component, accessor, localPrefix, embeddedIn, inSkipped));
        }
        return components;
    }

    private Component component(
            RecordComponentElement component,
            String accessor,
            String localPrefix,
            String embeddedIn,
            boolean inSkipped) {
        String name = component.getSimpleName().toString();
        String path = accessor + "." + name + "()";
        String local = localPrefix.isEmpty() ? name : localPrefix + TypeNames.capitalized(name);
        boolean jsonSkip = inSkipped || mirror(component, TypeNames.JSON_SKIP) != null;
        if (mirror(component, TypeNames.INLINE) != null) {
            TypeElement embedded = (TypeElement) ((DeclaredType) component.asType()).asElement();
            boolean inGo = Boolean.parseBoolean(text(component, TypeNames.INLINE, "inGo"));
            String within = inGo ? embeddedIn + text(embedded, TypeNames.GO_STRUCT, "value") + "." : embeddedIn;
            return new Component(
                    name,
                    embedded.getQualifiedName().toString(),
                    null,
                    components(embedded, path, local, within, jsonSkip));
        }
        boolean nullable = has(component.asType(), TypeNames.NULLABLE)
                || has(component.getAccessor().getReturnType(), TypeNames.NULLABLE);
        WireType wireType = wireTypeOf(component, component.asType(), nullable);
        String goName = textOr(component, TypeNames.KEY, TypeNames.capitalized(name));
        boolean addition = mirror(component, TypeNames.ADDITION) != null;
        Field field = new Field(
                path,
                RESERVED_LOCALS.contains(local) ? local + "Value" : local,
                embeddedIn,
                goName,
                textOr(component, TypeNames.JSON_NAME, goName),
                strings(component, TypeNames.ALIAS, "value"),
                addition,
                mirror(component, TypeNames.OMIT_EMPTY) != null,
                mirror(component, TypeNames.JSON_ONLY) != null,
                mirror(component, TypeNames.CALLER_TOKEN) != null,
                jsonSkip || (addition && !Boolean.parseBoolean(text(component, TypeNames.ADDITION, "json"))),
                mirror(component, TypeNames.JSON_FIRST) != null,
                mirror(component, TypeNames.DURATION_STRING) != null,
                mirror(component, TypeNames.SMALL_IS_SECONDS) != null,
                nullable,
                mirror(component, TypeNames.NOT_FILTERABLE) == null,
                wireType,
                textOr(component, TypeNames.GO_TYPE, wireType.goType()));
        return new Component(name, wireType.javaType(), field, List.of());
    }

    private WireType wireTypeOf(RecordComponentElement component, TypeMirror type, boolean nullable) {
        return switch (type.getKind()) {
            case BOOLEAN -> new WireType.Scalar("boolean", "bool", "bool", "false", "BOOL");
            case INT -> new WireType.Scalar("int", "int32", "int", "0", "INT");
            case LONG -> longWireType(component, type);
            case FLOAT -> new WireType.Scalar("float", "float32", "float32", "0", "FLOAT32");
            case DOUBLE -> new WireType.Scalar("double", "float64", "float64", "0", "FLOAT64");
            case DECLARED -> declared(component, (DeclaredType) type, nullable);
            default -> throw new UnsupportedTypeException(component, type);
        };
    }

    private static WireType longWireType(RecordComponentElement component, TypeMirror type) {
        boolean unsigned =
                has(type, TypeNames.UNSIGNED) || has(component.getAccessor().getReturnType(), TypeNames.UNSIGNED);
        return unsigned
                ? new WireType.Scalar("long", "uint64", "uint64", "0", "UINT64")
                : new WireType.Scalar("long", "int64", "int64", "0", "INT64");
    }

    private WireType declared(RecordComponentElement component, DeclaredType type, boolean nullable) {
        TypeElement element = (TypeElement) type.asElement();
        String name = element.getQualifiedName().toString();
        return switch (name) {
            case "java.lang.String" ->
                nullable
                        ? new WireType.Scalar(name, "stringPointer", "string", "null", "STRING")
                        : new WireType.Scalar(name, "string", "string", "\"\"", "STRING");
            case "java.lang.Boolean" -> new WireType.Scalar(name, "boolPointer", "bool", "null", "BOOL");
            case "java.lang.Integer" -> new WireType.Scalar(name, "int32Pointer", "int", "null", "INT");
            case "java.lang.Double" -> new WireType.Scalar(name, "float64Pointer", "float64", "null", "FLOAT64");
            case "java.time.Duration" ->
                nullable
                        ? new WireType.Scalar(name, "durationPointer", "time.Duration", "null", "DURATION")
                        : new WireType.Scalar(name, "duration", "time.Duration", name + ".ZERO", "DURATION");
            case "java.time.Instant" ->
                nullable
                        ? new WireType.Scalar(name, "timePointer", "time.Time", "null", "TIME")
                        : new WireType.Scalar(name, "time", "time.Time", TypeNames.WIRE + ".GoTime.ZERO", "TIME");
            case "java.lang.Object" -> new WireType.Scalar(name, "any", "interface {}", "null", "ANY");
            case TypeNames.BYTES ->
                nullable
                        ? new WireType.Scalar(name, "bytes", "[]uint8", "null", "BYTES")
                        : new WireType.Scalar(name, "rawString", "string", name + ".EMPTY", "RAW_STRING");
            case "java.util.List" ->
                new WireType.ListOf(
                        wireTypeOf(component, type.getTypeArguments().get(0), false));
            case "java.util.Map" ->
                new WireType.MapOf(wireTypeOf(component, type.getTypeArguments().get(1), false));
            default -> struct(component, type, element);
        };
    }

    private WireType struct(RecordComponentElement component, DeclaredType type, TypeElement element) {
        if (element.getKind() != ElementKind.RECORD) {
            throw new UnsupportedTypeException(component, type);
        }
        String name = element.getQualifiedName().toString();
        return new WireType.Struct(name, name + "Codec", goType(element));
    }

    private static @Nullable AnnotationMirror mirror(AnnotatedConstruct construct, String annotation) {
        for (AnnotationMirror mirror : construct.getAnnotationMirrors()) {
            Element element = mirror.getAnnotationType().asElement();
            if (((TypeElement) element).getQualifiedName().contentEquals(annotation)) {
                return mirror;
            }
        }
        return null;
    }

    private static boolean has(TypeMirror type, String annotation) {
        return type.getKind() != TypeKind.NONE && mirror(type, annotation) != null;
    }

    private @Nullable AnnotationValue value(AnnotatedConstruct construct, String annotation, String member) {
        AnnotationMirror mirror = mirror(construct, annotation);
        if (mirror == null) {
            return null;
        }
        for (var entry : elements.getElementValuesWithDefaults(mirror).entrySet()) {
            if (entry.getKey().getSimpleName().contentEquals(member)) {
                return entry.getValue();
            }
        }
        return null;
    }

    private String text(AnnotatedConstruct construct, String annotation, String member) {
        AnnotationValue value = value(construct, annotation, member);
        return value == null ? "" : value.getValue().toString();
    }

    private String textOr(AnnotatedConstruct construct, String annotation, String fallback) {
        AnnotationValue value = value(construct, annotation, "value");
        return value == null ? fallback : value.getValue().toString();
    }

    private List<String> strings(AnnotatedConstruct construct, String annotation, String member) {
        AnnotationValue value = value(construct, annotation, member);
        List<String> strings = new ArrayList<>();
        if (value != null && value.getValue() instanceof List<?> list) {
            for (Object item : list) {
                strings.add(((AnnotationValue) item).getValue().toString());
            }
        }
        return strings;
    }
}

package dev.praetor.agent.openapi;

import dev.praetor.model.wire.Addition;
import dev.praetor.model.wire.DurationString;
import dev.praetor.model.wire.Inline;
import dev.praetor.model.wire.JsonName;
import dev.praetor.model.wire.JsonSkip;
import dev.praetor.model.wire.Key;
import dev.praetor.model.wire.OmitEmpty;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A record component as its generated codec writes it. */
record JsonField(String name, AnnotatedType type, boolean omitEmpty, boolean durationString) {

    /** Lists a record's JSON fields, including those of embedded records. */
    static List<JsonField> of(Class<?> record) {
        Map<String, List<Annotation>> annotations = annotations(record);
        List<JsonField> fields = new ArrayList<>();
        for (RecordComponent component : record.getRecordComponents()) {
            String name = component.getName();
            Marks marks = new Marks(annotations.getOrDefault(name, List.of()));
            if (marks.has(JsonSkip.class)
                    || (marks.has(Addition.class)
                            && !marks.value(Addition.class, "false").equals("true"))) {
                continue;
            }
            if (marks.has(Inline.class)) {
                fields.addAll(of(component.getType()));
                continue;
            }
            String goName = marks.value(Key.class, Character.toUpperCase(name.charAt(0)) + name.substring(1));
            fields.add(new JsonField(
                    marks.value(JsonName.class, goName),
                    component.getAnnotatedType(),
                    marks.has(OmitEmpty.class),
                    marks.has(DurationString.class)));
        }
        return fields;
    }

    /** Reads the class file, because reflection cannot see the codec annotations. */
    private static Map<String, List<Annotation>> annotations(Class<?> record) {
        try (InputStream in = record.getResourceAsStream("/" + record.getName().replace('.', '/') + ".class")) {
            Map<String, List<Annotation>> byComponent = new HashMap<>();
            ClassFile.of()
                    .parse(in.readAllBytes())
                    .findAttribute(Attributes.record())
                    .orElseThrow()
                    .components()
                    .forEach(component -> component
                            .findAttribute(Attributes.runtimeInvisibleAnnotations())
                            .ifPresent(found -> byComponent.put(component.name().stringValue(), found.annotations())));
            return byComponent;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private record Marks(List<Annotation> annotations) {
        boolean has(Class<?> type) {
            return find(type).findAny().isPresent();
        }

        String value(Class<?> type, String fallback) {
            return find(type)
                    .flatMap(annotation -> annotation.elements().stream())
                    .map(element -> ((AnnotationValue.OfConstant) element.value())
                            .resolvedValue()
                            .toString())
                    .findFirst()
                    .orElse(fallback);
        }

        private Stream<Annotation> find(Class<?> type) {
            return annotations.stream().filter(each -> each.className().equalsString(type.descriptorString()));
        }
    }
}

package dev.praetor.envoy.type;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Empty;
import com.google.protobuf.StructProto;
import com.google.protobuf.WrappersProto;
import io.envoyproxy.envoy.config.cluster.v3.Cluster;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** The descriptors of Envoy's v3 configuration types and of all types that they use, from Envoy's API jar. */
final class EnvoyDescriptors {

    private static final Pattern ROOT_FILES = Pattern.compile(
            "(envoy/(config|extensions|type|watchdog|service/discovery)(/.+)?/v3\\w*|xds/type/.+|udpa/type/v1)/\\w+\\.proto");

    /** Messages and enums by full name. */
    static final SortedMap<String, GenericDescriptor> TYPES = load();

    private EnvoyDescriptors() {}

    static List<Descriptor> messages() {
        return TYPES.values().stream()
                .filter(Descriptor.class::isInstance)
                .map(Descriptor.class::cast)
                .toList();
    }

    private static SortedMap<String, GenericDescriptor> load() {
        List<FileDescriptor> files = new ArrayList<>(List.of(
                WrappersProto.getDescriptor(),
                StructProto.getDescriptor(),
                Empty.getDescriptor().getFile()));
        try (ZipFile jar = new ZipFile(Path.of(Cluster.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI())
                .toFile())) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                if (ROOT_FILES.matcher(entry.getName()).matches()) {
                    String source = new String(jar.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8);
                    Class<?> outer = Class.forName(
                            option(source, "java_package") + "." + option(source, "java_outer_classname"));
                    files.add((FileDescriptor) outer.getMethod("getDescriptor").invoke(null));
                }
            }
        } catch (IOException | URISyntaxException | ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
        SortedMap<String, GenericDescriptor> types = new TreeMap<>();
        files.forEach(file -> file.getMessageTypes().forEach(message -> add(message, types)));
        return types;
    }

    private static String option(String source, String name) {
        return Pattern.compile("option " + name + " = \"(.+)\"")
                .matcher(source)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private static void add(Descriptor message, Map<String, GenericDescriptor> types) {
        if (!message.getOptions().getMapEntry() && types.put(message.getFullName(), message) != null) {
            return;
        }
        message.getNestedTypes().forEach(nested -> add(nested, types));
        for (FieldDescriptor field : message.getFields()) {
            if (field.getType() == FieldDescriptor.Type.MESSAGE) {
                add(field.getMessageType(), types);
            } else if (field.getType() == FieldDescriptor.Type.ENUM) {
                EnumDescriptor type = field.getEnumType();
                types.put(type.getFullName(), type);
            }
        }
    }
}

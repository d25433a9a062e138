package dev.praetor.envoy.type;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Empty;
import com.google.protobuf.StructProto;
import com.google.protobuf.WrappersProto;
import io.envoyproxy.envoy.config.cluster.v3.Cluster;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The descriptors of Envoy's v3 configuration types and of all types that they use. The current API and the contrib
 * types come from {@code descriptors.gz}, which {@code mesh/envoy/update-descriptors.py} writes. Envoy's API jar supplies the
 * files that they import, and those that only older versions of Envoy have.
 */
final class EnvoyDescriptors {

    private static final Pattern ROOT_FILES = Pattern.compile(
            "((contrib/)?envoy/(config|extensions|type|watchdog|service/discovery)(/.+)?/v3\\w*|xds/type/.+|udpa/type/v1)/\\w+\\.proto");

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
        Map<String, FileDescriptorProto> sources = new TreeMap<>();
        List<FileDescriptor> files = new ArrayList<>(List.of(
                WrappersProto.getDescriptor(),
                StructProto.getDescriptor(),
                Empty.getDescriptor().getFile()));
        Map<String, FileDescriptor> linked = new HashMap<>();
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
                    collect((FileDescriptor) outer.getMethod("getDescriptor").invoke(null), sources, linked);
                }
            }
            readCurrent(sources);
            for (String name : sources.keySet()) {
                if (ROOT_FILES.matcher(name).matches()) {
                    files.add(link(name, sources, linked));
                }
            }
        } catch (IOException | URISyntaxException | ReflectiveOperationException | DescriptorValidationException e) {
            throw new IllegalStateException(e);
        }
        SortedMap<String, GenericDescriptor> types = new TreeMap<>();
        files.forEach(file -> file.getMessageTypes().forEach(message -> add(message, types)));
        return types;
    }

    private static void collect(
            FileDescriptor file, Map<String, FileDescriptorProto> sources, Map<String, FileDescriptor> linked) {
        if (sources.put(file.getName(), file.toProto()) == null) {
            if (!file.getName().startsWith("envoy/")) {
                linked.put(file.getName(), file);
            }
            file.getDependencies().forEach(dependency -> collect(dependency, sources, linked));
        }
    }

    private static void readCurrent(Map<String, FileDescriptorProto> sources) throws IOException {
        try (InputStream in = new GZIPInputStream(
                Objects.requireNonNull(EnvoyDescriptors.class.getResourceAsStream("descriptors.gz")))) {
            ByteBuffer content = ByteBuffer.wrap(in.readAllBytes());
            while (content.hasRemaining()) {
                byte[] bytes = new byte[content.getInt()];
                content.get(bytes);
                FileDescriptorProto file = FileDescriptorProto.parseFrom(bytes);
                sources.put(file.getName(), file);
            }
        }
    }

    private static FileDescriptor link(
            String name, Map<String, FileDescriptorProto> sources, Map<String, FileDescriptor> linked)
            throws DescriptorValidationException {
        FileDescriptor file = linked.get(name);
        if (file == null) {
            FileDescriptorProto source = Objects.requireNonNull(sources.get(name), name);
            FileDescriptor[] imports = new FileDescriptor[source.getDependencyCount()];
            for (int i = 0; i < imports.length; i++) {
                imports[i] = link(source.getDependency(i), sources, linked);
            }
            file = FileDescriptor.buildFrom(source, imports);
            linked.put(name, file);
        }
        return file;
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

package dev.praetor.interop.warm;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A command line and the files for its standard streams. Output is appended.
 *
 * @param environment additional variables, which only CLI commands read
 */
public record Invocation(List<String> arguments, Map<String, String> environment, Path in, Path out, Path error) {

    void write(DataOutput output) throws IOException {
        List<String> variables = new ArrayList<>();
        environment.forEach((name, value) -> variables.addAll(List.of(name, value)));
        writeList(output, arguments);
        writeList(output, variables);
        writeList(output, List.of(in.toString(), out.toString(), error.toString()));
    }

    static Invocation read(DataInput input) throws IOException {
        List<String> arguments = readList(input);
        List<String> variables = readList(input);
        List<String> files = readList(input);
        Map<String, String> environment = new HashMap<>();
        for (int at = 0; at < variables.size(); at += 2) {
            environment.put(variables.get(at), variables.get(at + 1));
        }
        return new Invocation(
                arguments, environment, Path.of(files.get(0)), Path.of(files.get(1)), Path.of(files.get(2)));
    }

    private static void writeList(DataOutput output, List<String> strings) throws IOException {
        output.writeInt(strings.size());
        for (String string : strings) {
            byte[] bytes = string.getBytes(StandardCharsets.UTF_8);
            output.writeInt(bytes.length);
            output.write(bytes);
        }
    }

    private static List<String> readList(DataInput input) throws IOException {
        List<String> strings = new ArrayList<>();
        for (int left = input.readInt(); left > 0; left--) {
            byte[] bytes = new byte[input.readInt()];
            input.readFully(bytes);
            strings.add(new String(bytes, StandardCharsets.UTF_8));
        }
        return strings;
    }
}

package dev.praetor.interop.doctor;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.instruction.ConstantInstruction;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Makes the installed JDK report another version, so that a test needs neither an outdated nor a current one.
 * {@link Runtime#version} ignores system properties, so this patches the class that has the number as a constant.
 */
record JavaVersion(Path directory) {

    /** Returns the JVM option that applies the patch. */
    String option() {
        return "--patch-module=java.base=" + directory;
    }

    /** Sets the version for the processes that start from now on. */
    void install(String number) throws IOException {
        ClassTransform replaceNumber = ClassTransform.transformingMethodBodies(
                method -> method.methodName().equalsString("versionNumbers"), (code, element) -> {
                    if (element instanceof ConstantInstruction) {
                        code.loadConstant(number);
                    } else {
                        code.with(element);
                    }
                });
        try (InputStream original = requireNonNull(Runtime.class.getResourceAsStream("VersionProps.class"))) {
            ClassFile classes = ClassFile.of();
            Files.write(
                    Files.createDirectories(directory.resolve("java/lang")).resolve("VersionProps.class"),
                    classes.transformClass(classes.parse(original.readAllBytes()), replaceNumber));
        }
    }
}

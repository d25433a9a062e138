package dev.praetor.interop.client;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_Set;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_void;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.net.URI;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.Consumer;

/** A patch for {@code java.base} with which, as on Windows, files have no POSIX attributes and directories cannot be synced. */
final class WindowsFileRules {

    private WindowsFileRules() {}

    /** Writes the classes for {@code --patch-module}. */
    static void write(Path directory) throws IOException {
        Consumer<CodeBuilder> unsupported = code -> fail(code, UnsupportedOperationException.class);
        prepend(directory, "java/nio/file/attribute/PosixFilePermissions", Set.of("asFileAttribute"), unsupported);
        prepend(
                directory,
                "sun/nio/fs/UnixFileAttributeViews",
                Set.of("createPosixView", "createUnixView"),
                unsupported);
        prepend(
                directory,
                "sun/nio/fs/LinuxFileSystem",
                Set.of("supportedFileAttributeViews"),
                code -> code.ldc("basic")
                        .invokestatic(CD_Set, "of", MethodTypeDesc.of(CD_Set, CD_Object), true)
                        .areturn());
        prepend(
                directory,
                "sun/nio/fs/UnixFileSystemProvider",
                Set.of("newFileChannel"),
                code -> code.aload(1)
                        .iconst_0()
                        .anewarray(type(LinkOption.class))
                        .invokestatic(
                                type(Files.class),
                                "isDirectory",
                                MethodTypeDesc.of(CD_boolean, type(Path.class), type(LinkOption[].class)))
                        .ifThen(isDirectory -> fail(isDirectory, AccessDeniedException.class)));
    }

    private static void fail(CodeBuilder code, Class<?> exception) {
        code.new_(type(exception))
                .dup()
                .ldc("unavailable on Windows")
                .invokespecial(type(exception), "<init>", MethodTypeDesc.of(CD_void, CD_String))
                .athrow();
    }

    private static ClassDesc type(Class<?> type) {
        return type.describeConstable().orElseThrow();
    }

    private static void prepend(Path directory, String name, Set<String> methods, Consumer<CodeBuilder> prologue)
            throws IOException {
        ClassModel original = ClassFile.of().parse(Path.of(URI.create("jrt:/java.base/" + name + ".class")));
        assertThat(original.methods())
                .extracting(method -> method.methodName().stringValue())
                .containsAll(methods);
        ClassTransform transform = ClassTransform.transformingMethodBodies(
                method -> methods.contains(method.methodName().stringValue()), new CodeTransform() {
                    @Override
                    public void atStart(CodeBuilder code) {
                        prologue.accept(code);
                    }

                    @Override
                    public void accept(CodeBuilder code, CodeElement element) {
                        code.with(element);
                    }
                });
        Path file = directory.resolve(name + ".class");
        Files.createDirectories(file.getParent());
        Files.write(file, ClassFile.of().transformClass(original, transform));
    }
}

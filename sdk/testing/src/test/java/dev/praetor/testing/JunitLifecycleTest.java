package dev.praetor.testing;

import static dev.praetor.testing.PraetorAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.client.PraetorClient;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestClassOrder;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestInstancePostProcessor;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs sample test classes, one for each way in which JUnit lets users arrange their tests. */
@Tag("slow")
final class JunitLifecycleTest {

    private static TestExecutionSummary run(Class<?>... classes) {
        String parallel = "junit.jupiter.execution.parallel.";
        LauncherDiscoveryRequestBuilder request = LauncherDiscoveryRequestBuilder.request()
                .configurationParameters(Map.of(
                        parallel + "enabled", Boolean.toString(classes.length > 1),
                        parallel + "mode.default", "same_thread",
                        parallel + "mode.classes.default", "concurrent",
                        parallel + "config.strategy", "fixed",
                        parallel + "config.fixed.parallelism", "3"));
        for (Class<?> each : classes) {
            request.selectors(DiscoverySelectors.selectClass(each));
        }
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(request.build(), listener);
        return listener.getSummary();
    }

    private static void assertPasses(int tests, Class<?>... classes) {
        TestExecutionSummary summary = run(classes);
        assertThat(summary.getFailures())
                .extracting(failure -> failure.getTestIdentifier().getUniqueId() + ": " + failure.getException())
                .isEmpty();
        assertThat(summary.getTestsSucceededCount()).isEqualTo(tests);
    }

    /** Checks which keys a test starts with, and leaves one behind for the next reset to remove. */
    private static void assertKeys(PraetorClient client, String... keys) {
        assertThat(client.keys().list("")).containsOnlyKeys(keys);
        client.keys().put("leftover", "1");
    }

    @Test
    void staticFieldOutlivesNestedClasses() {
        assertPasses(3, InField.class);
    }

    @TestClassOrder(ClassOrderer.ClassName.class)
    static class InField {

        @RegisterExtension
        static final PraetorServer SERVER = PraetorServer.create();

        @BeforeAll
        static void fill() {
            SERVER.client().keys().put("outer", "1");
        }

        @Nested
        class First {

            @BeforeAll
            static void fill() {
                SERVER.client().keys().put("first", "1");
            }

            @RepeatedTest(2)
            void test() {
                assertKeys(SERVER.client(), "outer", "first");
            }
        }

        @Nested
        class Second {

            @Test
            void test() {
                assertKeys(SERVER.client(), "outer");
            }
        }
    }

    @Test
    void nestedClassesAddToTheOuterDataAndHideItFromSiblings() {
        assertPasses(8, Nesting.class);
    }

    @PraetorTest(command = "kv put outer 1")
    @TestClassOrder(ClassOrderer.ClassName.class)
    static class Nesting {

        @Test
        void test(PraetorClient client) {
            assertKeys(client, "outer");
        }

        @Nested
        @PraetorTest(command = "kv put command 1")
        class First {

            @BeforeAll
            static void fill(PraetorServer server) {
                server.client().keys().put("first", "1");
                server.register("first", 8080, Duration.ofHours(1));
            }

            @RepeatedTest(2)
            void test(PraetorServer server) {
                assertKeys(server.client(), "outer", "command", "first");
                assertThat(server).hasHealthyService("first");
            }

            @Nested
            class Deeper {

                @Test
                void test(PraetorClient client) {
                    assertKeys(client, "outer", "command", "first");
                }
            }
        }

        @Nested
        @PraetorTest(perMethod = true, command = "kv put own 1")
        class PerMethod {

            @RepeatedTest(2)
            void test(PraetorClient client) {
                assertKeys(client, "outer", "own");
            }
        }

        @Nested
        @PraetorTest(property = "nested.port")
        class Property {

            @Test
            void test(PraetorServer server) {
                assertThat(Integer.getInteger("nested.port")).isEqualTo(server.getHttpPort());
                assertKeys(server.client(), "outer");
            }
        }

        @Nested
        class Second {

            @Test
            void test(PraetorServer server) {
                assertKeys(server.client(), "outer");
                assertThat(server).hasNoService("first");
                assertThat(System.getProperty("nested.port")).isNull();
            }
        }
    }

    @Test
    void perClassInstanceFindsTheServerWhileItIsCreated() {
        assertPasses(2, PerClass.class);
    }

    /** Reads the property when Spring would start the application. */
    static class Framework implements TestInstancePostProcessor {

        @Override
        public void postProcessTestInstance(Object instance, ExtensionContext context) {
            assertThat(System.getProperty("per-class.port")).isNotNull();
        }
    }

    @PraetorTest(property = "per-class.port")
    @ExtendWith(Framework.class)
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static class PerClass {

        PerClass(PraetorClient client) {
            client.keys().put("constructor", "1");
        }

        @RepeatedTest(2)
        void test(PraetorClient client) {
            assertKeys(client, "constructor");
        }
    }

    @Test
    void failingConstructorLeavesNoPropertyBehind() {
        assertThat(run(FailingConstructor.class).getFailures())
                .singleElement()
                .satisfies(failure -> assertThat(failure.getException()).hasMessageMatching("port [0-9]+"));
        assertThat(System.getProperty("failing.port")).isNull();
    }

    @PraetorTest(property = "failing.port")
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static class FailingConstructor extends Inherited {

        FailingConstructor() {
            throw new IllegalStateException("port " + System.getProperty("failing.port"));
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {Composed.class, Implementing.class})
    void findsTheAnnotationWhereJunitDoes(Class<?> sample) {
        assertPasses(1, sample);
    }

    @Retention(RetentionPolicy.RUNTIME)
    @PraetorTest(command = "kv put found 1")
    @interface WithServer {}

    @PraetorTest(command = "kv put found 1")
    interface ServerUser {}

    abstract static class Inherited {

        @Nested
        class Inner {

            @Test
            void test(PraetorClient client) {
                assertKeys(client, "found");
            }
        }
    }

    @WithServer
    static class Composed extends Inherited {}

    static class Implementing extends Inherited implements ServerUser {}

    @Test
    void uriComesFromTheArgumentSourceIfItHasOne() {
        assertPasses(3, Uris.class);
    }

    @PraetorTest
    static class Uris {

        @ParameterizedTest
        @ValueSource(strings = "urn:a")
        void first(URI argument, URI address, PraetorServer server) {
            assertThat(argument).hasToString("urn:a");
            assertThat(address).isEqualTo(server.uri());
        }

        @RepeatedTest(1)
        void withoutArguments(URI address) {
            assertThat(address).hasHost("127.0.0.1");
        }

        @ParameterizedTest
        @CsvSource("b, urn:b")
        void second(String name, URI argument, URI address) {
            assertThat(argument).hasToString("urn:" + name);
            assertThat(address).hasHost("127.0.0.1");
        }
    }

    @Test
    void parallelClassesWithTheSamePropertyTakeTurns() {
        assertPasses(9, Parallel.class, SameSettings.class, OtherCommands.class);
    }

    @PraetorTest(property = "parallel.port")
    static class Parallel {

        static final AtomicInteger RUNNING = new AtomicInteger();

        @BeforeAll
        static void enter() {
            assertThat(RUNNING.incrementAndGet()).isOne();
        }

        @AfterAll
        static void leave() {
            RUNNING.decrementAndGet();
        }

        @RepeatedTest(3)
        void test(PraetorServer server) {
            assertKeys(server.client());
            assertThat(Integer.getInteger("parallel.port")).isEqualTo(server.getHttpPort());
        }
    }

    static class SameSettings extends Parallel {}

    @PraetorTest(property = "parallel.port", command = "kv delete unused")
    static class OtherCommands extends Parallel {}
}

package dev.praetor.testing;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives a class of JUnit tests a {@link PraetorServer}. Tests take it as a parameter, or a {@link dev.praetor.client.PraetorClient} of it, or its {@link java.net.URI}.
 *
 * {@snippet lang = java :
 * @PraetorTest
 * class OrdersTest {
 *
 *     @Test
 *     void leavesOutWhoIsSilent(PraetorServer server, PraetorClient client) {
 *         server.register("web", 8080, Duration.ofSeconds(10));
 *         server.clock().advance(Duration.ofSeconds(11));
 *         assertThat(server).hasNoHealthyService("web");
 *     }
 * }
 * }
 */
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(PraetorExtension.class)
public @interface PraetorTest {

    /**
     * Whether each test has a server of its own, as tests need that run at the same time. Otherwise the class has one, and each test begins
     * with what was there before the first one.
     *
     * @return false unless it is set
     */
    boolean perMethod() default false;

    /**
     * System properties through which a framework finds the server. A name alone gets the port. After an equals sign stands another value, in which
     * <code>{port}</code> is replaced: <code>consul.client.defaultZone=127.0.0.1:{port}</code>. They are set before the first test, so this annotation has to stand above that of the
     * framework.
     *
     * <p>Frameworks keep an application for the next class of tests. So classes with the same properties and commands share a server, which lasts until the JVM ends, and what
     * applications registered stays there. Classes that set the same property take turns when JUnit runs classes in parallel.
     *
     * @return none unless they are set
     */
    String[] property() default {};

    /**
     * Commands that run before the framework starts, such as {@code kv put config/orders/greeting hello}. What they change is there in each test.
     * The commands of a nested class run after those of its outer class, and apply to the nested class only.
     *
     * @return none unless they are set
     */
    String[] command() default {};
}

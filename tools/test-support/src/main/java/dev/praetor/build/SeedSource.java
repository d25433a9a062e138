package dev.praetor.build;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.provider.AnnotationBasedArgumentsProvider;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsSource;
import org.junit.jupiter.params.support.ParameterDeclarations;

/** Runs a parameterized test with consecutive seeds, starting at {@link Seed#VALUE}. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ArgumentsSource(SeedSource.Provider.class)
public @interface SeedSource {

    int count();

    /** Instantiated by JUnit. */
    final class Provider extends AnnotationBasedArgumentsProvider<SeedSource> {

        @Override
        protected Stream<Arguments> provideArguments(
                ParameterDeclarations parameters, ExtensionContext context, SeedSource source) {
            return LongStream.range(0, source.count()).mapToObj(offset -> Arguments.of(Seed.VALUE + offset));
        }
    }
}

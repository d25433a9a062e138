package dev.praetor.server.route;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AclMethodsTest {

    @Test
    void allListsEveryMethod() throws IllegalAccessException {
        List<Object> constants = new ArrayList<>();
        for (Field field : AclMethods.class.getFields()) {
            if (field.getType() == Method.class) {
                constants.add(field.get(null));
            }
        }
        assertThat(AclMethods.ALL)
                .hasSizeGreaterThan(30)
                .hasSameElementsAs(
                        constants.stream().map(each -> (Method<?, ?>) each).toList());
    }
}

package dev.praetor.server.auth;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import dev.praetor.server.watch.ViewRule;
import java.util.List;
import java.util.function.BiFunction;

/**
 * How one type of result is shown to who may not see all of it. The constants of {@link Visible} are all that there are.
 *
 * @param resources the reading of what it depends on
 * @param visible a pure function of rights and result; answers the very same object when it hides nothing
 */
public record Hiding<T>(List<Resource> resources, BiFunction<Authorizer, T, T> visible) {

    /** What a set of rights sees; equal for equal rights, and the same for all that see everything. */
    public ViewRule<T, T> sightOf(Authorizer authorizer) {
        boolean everything = resources.stream().allMatch(resource -> authorizer.allowsAll(resource, Access.READ));
        return everything ? new ViewRule.Everything<>() : new Sight<>(authorizer, this);
    }

    /** What is left of a result for a set of rights. */
    private record Sight<T>(Authorizer authorizer, Hiding<T> hiding) implements ViewRule<T, T> {

        @Override
        public T see(T value) {
            return hiding.visible().apply(authorizer, value);
        }

        @Override
        public long retainedBytes() {
            return authorizer.retainedBytes();
        }

        @Override
        public String toString() {
            return "Sight[" + hiding.resources() + "]";
        }
    }
}

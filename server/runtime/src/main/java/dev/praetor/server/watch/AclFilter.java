package dev.praetor.server.watch;

import dev.praetor.model.acl.rule.Access;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.Resource;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * An ACL filter for one result type. {@link Visible} declares every instance.
 *
 * @param resources the resources whose read permissions affect the result
 * @param visible a pure filter function; returns the same instance if nothing is removed
 */
public record AclFilter<T>(List<Resource> resources, BiFunction<Authorizer, T, T> visible) {

    /**
     * Returns the view for an authorizer. Equal authorizers get equal views, as do all authorizers that can read
     * everything.
     */
    public ViewRule<T, T> viewFor(Authorizer authorizer) {
        boolean readsAll = resources.stream().allMatch(resource -> authorizer.allowsAll(resource, Access.READ));
        return readsAll ? new ViewRule.Everything<>() : new FilteredView<>(authorizer, this);
    }

    /**
     * Returns this filter for a result that contains the filtered value.
     *
     * @param replace must return the same result if given the value that it already contains
     */
    public <W> AclFilter<W> within(Function<W, T> value, BiFunction<W, T, W> replace) {
        return new AclFilter<>(
                resources,
                (authorizer, result) -> replace.apply(result, visible.apply(authorizer, value.apply(result))));
    }

    /** A view that filters results for one authorizer. */
    private record FilteredView<T>(Authorizer authorizer, AclFilter<T> filter) implements ViewRule<T, T> {

        @Override
        public T apply(T value) {
            return filter.visible().apply(authorizer, value);
        }

        @Override
        public long retainedBytes() {
            return authorizer.retainedBytes();
        }

        @Override
        public String toString() {
            return "FilteredView[" + filter.resources() + "]";
        }
    }
}

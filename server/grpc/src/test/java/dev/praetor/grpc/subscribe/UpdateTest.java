package dev.praetor.grpc.subscribe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.build.Seed;
import dev.praetor.model.acl.rule.Authorizer;
import dev.praetor.model.acl.rule.RuleSet;
import dev.praetor.model.acl.rule.RulesException;
import dev.praetor.model.catalog.CheckServiceNode;
import dev.praetor.model.catalog.InstanceSet;
import dev.praetor.model.catalog.NodeBuilder;
import dev.praetor.model.catalog.NodeServiceBuilder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class UpdateTest {

    private static Visibility reading(String nodePrefix, String servicePrefix) throws RulesException {
        String rules = "node_prefix \"%s\" { policy = \"read\" } service_prefix \"%s\" { policy = \"read\" }"
                .formatted(nodePrefix, servicePrefix);
        return Visibility.of(Authorizer.of(List.of(RuleSet.parse(rules)), false));
    }

    private static CheckServiceNode instance(String node, String id, String service, int port) {
        return new CheckServiceNode(
                new NodeBuilder().node(node).build(),
                new NodeServiceBuilder().id(id).service(service).port(port).build(),
                List.of());
    }

    private static InstanceSet randomSet(SplittableRandom random) {
        List<CheckServiceNode> instances = new ArrayList<>();
        for (String node : List.of("a", "b")) {
            for (String id : List.of("1", "2")) {
                if (random.nextBoolean()) {
                    instances.add(instance(node, id, random.nextBoolean() ? "x" : "y", random.nextInt(2)));
                }
            }
        }
        return new InstanceSet(instances, random.nextInt(3) / 4.0);
    }

    private static void apply(MaterializedInstances view, byte[] events) {
        ByteBuffer frames = ByteBuffer.wrap(events);
        while (frames.hasRemaining()) {
            frames.get();
            byte[] event = new byte[frames.getInt()];
            frames.get(event);
            view.apply(event);
        }
    }

    /** A subscriber must end up with the filtered result, and get nothing while that stays the same. */
    @Test
    void everySubscriberFollowsItsFilteredResult() throws RulesException {
        Map<Visibility, MaterializedInstances> views = new LinkedHashMap<>();
        for (String node : List.of("", "a", "b", "none")) {
            for (String service : List.of("", "x", "y")) {
                views.put(reading(node, service), new MaterializedInstances());
            }
        }
        SplittableRandom random = new SplittableRandom(Seed.VALUE);
        InstanceSet before = new InstanceSet(List.of(), 0);
        for (int index = 1; index <= 500; index++) {
            InstanceSet after = randomSet(random);
            Update update = new Update(index, before, after);
            for (Map.Entry<Visibility, MaterializedInstances> each : views.entrySet()) {
                InstanceSet known = before.with(each.getKey().keep(before.instances()));
                InstanceSet expected = after.with(each.getKey().keep(after.instances()));
                MaterializedInstances fresh = new MaterializedInstances();
                apply(fresh, EventWriter.snapshot(index, expected.instances(), expected.threshold()));

                byte[] events = update.eventsFor(each.getKey());
                apply(each.getValue(), events);

                assertThat(events.length == 0).isEqualTo(known.equals(expected));
                assertThat(each.getValue().instances()).isEqualTo(fresh.instances());
                assertThat(each.getValue().threshold()).isEqualTo(expected.threshold());
            }
            before = after;
        }
    }

    @Test
    void differentPermissionsShareTheEncodingOfTheSameChanges() throws RulesException {
        Update update =
                new Update(1, new InstanceSet(List.of(), 0), new InstanceSet(List.of(instance("a", "1", "x", 80)), 0));

        assertThat(update.eventsFor(reading("a", "x"))).isNotEmpty().isSameAs(update.eventsFor(reading("", "")));
    }
}

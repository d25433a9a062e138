package dev.praetor.model.config.rule;

import static dev.praetor.base.Lists.orEmpty;

import dev.praetor.model.config.entry.ExportedService;
import dev.praetor.model.config.entry.ExportedServicesConfigEntry;
import dev.praetor.model.config.entry.ServiceConsumer;
import java.util.List;

/** Rules for {@code exported-services}. */
final class ExportRules {

    private ExportRules() {}

    static ExportedServicesConfigEntry validate(ExportedServicesConfigEntry entry) {
        EntryValidation.require(entry.name().equals("default"), "exported-services Name must be \"default\"");
        EntryValidation.requireNoErrors(EntryValidation.metaErrors(entry.meta()));
        List<ExportedService> services = orEmpty(entry.services());
        for (int index = 0; index < services.size(); index++) {
            List<ServiceConsumer> consumers = orEmpty(services.get(index).consumers());
            for (int position = 0; position < consumers.size(); position++) {
                requireCommunity("Services[" + index + "].Consumers[" + position + "]: ", consumers.get(position));
            }
        }
        for (int index = 0; index < services.size(); index++) {
            require("Services[" + index + "]", services.get(index));
        }
        return entry;
    }

    private static void requireCommunity(String position, ServiceConsumer consumer) {
        EntryValidation.require(
                !consumer.peer().isEmpty()
                        || consumer.partition().isEmpty()
                        || consumer.partition().equals("default"),
                position + "partitions are an enterprise-only feature");
        EntryValidation.require(
                consumer.samenessGroup().isEmpty(), position + "sameness-groups are an enterprise-only feature");
    }

    private static void require(String position, ExportedService service) {
        List<ServiceConsumer> consumers = orEmpty(service.consumers());
        EntryValidation.require(!service.name().isEmpty(), position + ": service name cannot be empty");
        EntryValidation.require(!consumers.isEmpty(), position + ": must have at least one consumer");
        for (int index = 0; index < consumers.size(); index++) {
            ServiceConsumer consumer = consumers.get(index);
            String at = position + ".Consumers[" + index + "]: ";
            EntryValidation.require(
                    consumer.peer().isEmpty() || consumer.partition().isEmpty(),
                    at + "must define at most one of Peer, Partition, or SamenessGroup");
            EntryValidation.require(
                    !consumer.peer().equals(EntryValidation.ALL),
                    at + "exporting to all peers (wildcard) is not supported");
        }
    }
}

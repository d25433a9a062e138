package dev.praetor.model.config.entry;

import org.jspecify.annotations.Nullable;

/** An entry whose status is maintained by a controller on the servers. Users cannot set the status. */
public interface ControlledEntry extends ConfigEntry {

    Status status();

    ControlledEntry withStatus(Status newStatus);

    /** Returns a copy with the stored entry's status, or with an empty status if the entry is new. */
    default ControlledEntry withStatusOf(@Nullable ConfigEntry existing) {
        return withStatus(existing instanceof ControlledEntry controlled ? controlled.status() : new Status(null));
    }
}

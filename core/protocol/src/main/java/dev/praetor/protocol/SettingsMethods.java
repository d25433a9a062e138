package dev.praetor.protocol;

import dev.praetor.model.settings.SettingsOffer;
import dev.praetor.model.settings.SettingsOfferCodec;
import dev.praetor.model.wire.Codecs;

/** The RPC methods with which servers share the settings that the cluster owns. */
public final class SettingsMethods {

    /**
     * Tells the leader about a server's files, and returns whether the stored settings changed. No token can authorize
     * this, because settings make servers write files and open connections. Instead, the leader calls {@link #CONFIRM}
     * at the address of the named Raft peer.
     */
    public static final Method<SettingsOffer, Boolean> OFFER = new Method<>(
            "Praetor.OfferSettings",
            PermissionRules.none(),
            RateClass.WRITE,
            Routing.open(_ -> ""),
            SettingsOfferCodec.INSTANCE,
            Codecs.BOOL);

    /** Returns whether an offer is the receiving server's current one. */
    public static final Method<SettingsOffer, Boolean> CONFIRM = new Method<>(
            "Praetor.ConfirmSettings",
            PermissionRules.none(),
            RateClass.READ,
            Routing.open(_ -> ""),
            SettingsOfferCodec.INSTANCE,
            Codecs.BOOL);

    /**
     * Makes the leader replace the cluster's settings with a server's files, after calling {@link #CONFIRM_ADOPTION}.
     * Returns whether the stored settings changed.
     */
    public static final Method<SettingsOffer, Boolean> ADOPT = new Method<>(
            "Praetor.AdoptSettings",
            PermissionRules.none(),
            RateClass.WRITE,
            Routing.open(_ -> ""),
            SettingsOfferCodec.INSTANCE,
            Codecs.BOOL);

    /** Returns whether an operator is waiting for the receiving server's files to be adopted. */
    public static final Method<SettingsOffer, Boolean> CONFIRM_ADOPTION = new Method<>(
            "Praetor.ConfirmAdoption",
            PermissionRules.none(),
            RateClass.READ,
            Routing.open(_ -> ""),
            SettingsOfferCodec.INSTANCE,
            Codecs.BOOL);

    /** Returns the index that a server must apply to have the current settings. Fails on a follower. */
    public static final Method<Nothing, Long> INDEX = new Method<>(
            "Praetor.SettingsIndex",
            PermissionRules.none(),
            RateClass.READ,
            Routing.open(_ -> ""),
            new NothingCodec(),
            Codecs.UINT64);

    private SettingsMethods() {}
}

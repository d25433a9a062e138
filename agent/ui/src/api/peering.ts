/** The response type of the peering endpoints, limited to the fields that the UI reads. */
export interface Peering {
    readonly Name: string;
    readonly State: string;
    /** Present only on the side that established the peering. */
    readonly PeerServerAddresses?: readonly string[];
    readonly Remote?: { readonly Datacenter: string };
    readonly StreamStatus: {
        readonly ImportedServices: readonly string[] | null;
        readonly ExportedServices: readonly string[] | null;
        readonly LastHeartbeat: string | null;
    };
}

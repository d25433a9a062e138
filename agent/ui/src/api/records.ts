/** Response types of the /v1/ endpoints, limited to the fields that the UI reads. Empty lists may be null. */

/** Servers report the last two as critical. `other-role` is a working database that does not have its check's role. */
export type Health = 'passing' | 'warning' | 'critical' | 'maintenance' | 'other-role';

/** The parts of a check that decide its health. Service summaries have `OtherRole` instead of the output. */
export interface CheckSummary extends Pick<Check, 'CheckID' | 'Status'> {
    readonly Output?: string;
    readonly OtherRole?: boolean;
}

export interface InstanceSummary {
    readonly Node: string;
    readonly ID: string;
    /** Its checks, and those of its node, that are not passing. */
    readonly Failing?: readonly CheckSummary[];
    /** For a proxy, the service and the instance behind it. */
    readonly Destination?: string | undefined;
    readonly DestinationID?: string | undefined;
}

export interface ServiceSummary {
    readonly Name: string;
    readonly Kind?: string;
    readonly PeerName?: string;
    readonly Datacenter: string;
    readonly Tags: readonly string[] | null;
    readonly Nodes: readonly string[] | null;
    readonly ExternalSources: readonly string[] | null;
    readonly InstanceCount: number;
    /** With the `instances` parameter: the failing instances, or all of them if the service has proxies. */
    readonly Instances?: readonly InstanceSummary[];
    /** Whether the service is in the service mesh through a proxy, a gateway or native integration. */
    readonly ConnectedWithProxy?: boolean;
    readonly ConnectedWithGateway?: boolean;
    readonly ConnectNative?: boolean;
}

export interface Check {
    readonly Node: string;
    readonly CheckID: string;
    readonly Name: string;
    readonly Status: string;
    readonly Notes: string;
    readonly Output: string;
    readonly ServiceID: string;
    readonly ServiceName: string;
    readonly Type: string;
    readonly Interval: string;
    readonly Timeout: string;
    /** Set by the UI on a check that counts for the instance behind a sidecar: the sidecar's service name. */
    readonly Sidecar?: string;
    readonly PeerName?: string;
    readonly CreateIndex: number;
    readonly ModifyIndex: number;
}

export interface Weights {
    readonly Passing: number;
    readonly Warning: number;
}

export interface ProxyConfig {
    readonly DestinationServiceName?: string;
    readonly DestinationServiceID?: string;
    readonly Upstreams?: readonly {
        readonly DestinationName: string;
        readonly DestinationType?: string;
        readonly Datacenter?: string;
        readonly LocalBindAddress?: string;
        readonly LocalBindPort?: number;
        readonly LocalBindSocketPath?: string;
    }[];
    readonly Expose?: {
        readonly Paths?: readonly {
            readonly Path: string;
            readonly ListenerPort: number;
            readonly LocalPathPort: number;
        }[];
    };
}

export interface ServiceInstance {
    readonly ID: string;
    readonly Service: string;
    readonly Kind?: string;
    readonly Tags: readonly string[] | null;
    readonly Address: string;
    readonly TaggedAddresses?: Readonly<Record<string, { readonly Address: string; readonly Port: number }>> | null;
    readonly Meta: Readonly<Record<string, string>> | null;
    readonly Port: number;
    readonly SocketPath?: string;
    readonly PeerName?: string;
    readonly Proxy?: ProxyConfig;
    readonly Weights: Weights;
    readonly CreateIndex: number;
    readonly ModifyIndex: number;
}

export interface Node {
    readonly ID: string;
    readonly Node: string;
    readonly Address: string;
    readonly Datacenter?: string;
    readonly TaggedAddresses: Readonly<Record<string, string>> | null;
    readonly Meta: Readonly<Record<string, string>> | null;
}

/** A node with its services and checks: /v1/internal/ui/nodes and /v1/internal/ui/node/NAME. */
export interface NodeDetail extends Node {
    readonly Services: readonly ServiceInstance[] | null;
    readonly Checks: readonly Check[] | null;
}

/** One instance: /v1/health/service/NAME. */
export interface Instance {
    readonly Node: Node;
    readonly Service: ServiceInstance;
    readonly Checks: readonly Check[] | null;
}

export interface Session {
    readonly ID: string;
    readonly Name: string;
    readonly Node: string;
    readonly LockDelay: number;
    readonly Behavior: string;
    readonly TTL: string;
    readonly NodeChecks: readonly string[] | null;
    readonly ServiceChecks: readonly { readonly ID: string }[] | null;
    readonly CreateIndex: number;
    readonly ModifyIndex: number;
}

export interface KeyPair {
    readonly Key: string;
    /** Base64, or null if the value is empty. */
    readonly Value: string | null;
    /** A string if the value is too large for a number. */
    readonly Flags: number | string;
    readonly LockIndex: number;
    readonly Session?: string;
    readonly CreateIndex: number;
    readonly ModifyIndex: number;
}

/** Response types of the service mesh endpoints, limited to the fields that the UI reads. */

import type { ServiceSummary } from './records';

export type Action = 'allow' | 'deny';

/** A condition on a header or query parameter. At most one of the comparisons is set. */
export interface NamedMatch {
    readonly Name: string;
    readonly Present?: boolean;
    readonly Exact?: string;
    readonly Prefix?: string;
    readonly Suffix?: string;
    readonly Contains?: string;
    readonly Regex?: string;
    readonly Invert?: boolean;
    readonly IgnoreCase?: boolean;
}

/** The requests that a permission or route applies to. At most one of the paths is set. */
export interface HttpMatch {
    readonly PathExact?: string;
    readonly PathPrefix?: string;
    readonly PathRegex?: string;
    readonly Methods?: readonly string[];
    readonly Header?: readonly NamedMatch[];
    readonly QueryParam?: readonly NamedMatch[];
}

export interface Permission {
    readonly Action: Action;
    readonly HTTP?: HttpMatch;
    readonly JWT?: unknown;
}

export interface Intention {
    readonly ID?: string;
    readonly SourceName: string;
    readonly SourcePeer?: string;
    readonly DestinationName: string;
    /** Absent if there are permissions. */
    readonly Action?: Action;
    readonly Permissions?: readonly Permission[];
    readonly Description?: string;
    readonly Meta?: Readonly<Record<string, string>>;
    readonly Precedence: number;
}

export interface Neighbor extends ServiceSummary {
    readonly Intention: { readonly Allowed: boolean; readonly HasPermissions: boolean };
}

export interface Topology {
    readonly Upstreams: readonly Neighbor[] | null;
    readonly Downstreams: readonly Neighbor[] | null;
    readonly FilteredByACLs: boolean;
}

export interface ChainNode {
    readonly Routes?: readonly {
        readonly Definition?: { readonly Match?: { readonly HTTP?: HttpMatch } };
        readonly NextNode: string;
    }[];
    readonly Splits?: readonly { readonly Weight?: number; readonly NextNode: string }[];
    readonly Resolver?: { readonly Target: string; readonly Failover?: { readonly Targets?: readonly string[] } };
}

export interface ChainTarget {
    readonly Service: string;
    readonly ServiceSubset?: string;
    readonly Datacenter?: string;
    readonly Peer?: string;
    readonly Subset?: { readonly Filter?: string };
}

export interface Chain {
    readonly Protocol: string;
    readonly StartNode: string;
    readonly Nodes: Readonly<Record<string, ChainNode>>;
    readonly Targets: Readonly<Record<string, ChainTarget>>;
}

export interface ProxyStatus {
    readonly Node: string;
    readonly ProxyID: string;
    readonly Service: string;
    readonly State: string;
    readonly Problems: readonly string[] | null;
    readonly EnvoyVersion?: string;
}

export interface ConnectionExplanation {
    readonly Steps: readonly {
        readonly Name: string;
        readonly Status: 'ok' | 'warning' | 'broken' | 'unknown';
        readonly Detail: string;
        readonly Fix?: string;
    }[];
    readonly Limits: readonly string[];
}

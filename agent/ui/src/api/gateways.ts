/** Response types of the gateway endpoints and config entries, limited to the fields that the UI reads. */

import type { ServiceSummary } from './records';

export interface LinkedService extends ServiceSummary {
    readonly GatewayConfig?: { readonly Addresses?: readonly string[] };
}

export interface Reference {
    readonly Kind?: string;
    readonly Name: string;
    /** The name of a listener, or empty for all of them. */
    readonly SectionName?: string;
}

export interface Condition {
    readonly Type: string;
    readonly Status: string;
    readonly Message: string;
    readonly Resource?: Reference | null;
}

export interface Entry {
    readonly Kind: string;
    readonly Name: string;
    readonly Status?: { readonly Conditions?: readonly Condition[] | null };
}

interface Sds {
    readonly CertResource?: string;
}

export interface ListenerTls {
    readonly Certificates?: readonly Reference[] | null;
    readonly SDS?: Sds | null;
}

export interface ApiGateway extends Entry {
    /** The defaults for all listeners. */
    readonly TLS?: { readonly Enabled?: boolean; readonly SDS?: Sds | null } | null;
    readonly Listeners:
        | readonly {
              readonly Name: string;
              readonly Port: number;
              readonly Protocol: string;
              readonly Hostname?: string;
              readonly TLS?: ListenerTls;
          }[]
        | null;
}

export interface Route extends Entry {
    readonly Parents: readonly Reference[] | null;
    readonly Hostnames?: readonly string[] | null;
    /** The targets of a TCP route. */
    readonly Services?: readonly Reference[] | null;
    readonly Rules?: readonly { readonly Services: readonly Reference[] | null }[] | null;
}

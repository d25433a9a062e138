/** A time series. Each point has a value for every label except `Total`, which stands for their sum. */
export interface Series {
    /** Appended directly to a number, such as ` rps`. */
    readonly unitSuffix: string;
    /** Series names and their descriptions. */
    readonly labels: Readonly<Record<string, string>>;
    readonly data: readonly (Readonly<Record<string, number>> & { readonly time: number })[];
}

export interface Stat {
    readonly label: string;
    readonly desc: string;
    readonly value: string | number;
}

export interface ProviderOptions {
    readonly metrics_proxy_enabled: boolean;
    /** Queries the metrics server through the agent's proxy. */
    readonly fetch: (path: string, init?: RequestInit) => Promise<Response>;
}

type ProviderQuery<T> = (
    service: string,
    datacenter: string,
    namespace: string,
    protocol: string,
    options: object,
) => Promise<T>;

/** The part of Consul's public metrics provider interface that this UI uses. */
export interface Provider {
    readonly init: (options: ProviderOptions) => void;
    readonly serviceRecentSummarySeries: ProviderQuery<Series>;
    readonly serviceRecentSummaryStats: ProviderQuery<{ readonly stats?: readonly Stat[] }>;
}

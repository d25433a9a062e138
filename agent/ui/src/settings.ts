/** Settings that the agent embeds in the document head. */
export interface Settings {
    readonly datacenter: string;
    readonly primaryDatacenter: string;
    /** The agent's node name. */
    readonly node: string;
    /** The DNS domain, with or without a trailing dot. */
    readonly dnsDomain: string;
    /** The compatible Consul version. */
    readonly version: string;
    readonly praetorVersion: string;
    readonly praetorCommit: string;
    readonly aclsEnabled: boolean;
    /** The name of the metrics provider. Empty if there is none. */
    readonly metricsProvider: string;
    readonly metricsProviderOptions: Readonly<Record<string, unknown>>;
    /** Whether the agent proxies queries to a metrics server. */
    readonly metricsProxy: boolean;
    /** Whether the agent serves custom metrics provider scripts. */
    readonly providerScripts: boolean;
    /** Dashboard URL templates by kind of page, with placeholders such as {{Service.Name}}. */
    readonly dashboards: Readonly<Record<string, string>>;
}

const DEFAULTS: Settings = {
    datacenter: 'dc1',
    primaryDatacenter: 'dc1',
    node: '',
    dnsDomain: 'consul',
    version: '',
    praetorVersion: '',
    praetorCommit: '',
    aclsEnabled: false,
    metricsProvider: '',
    metricsProviderOptions: {},
    metricsProxy: false,
    providerScripts: false,
    dashboards: {},
};

function read(): Settings {
    const text = document.querySelector<HTMLMetaElement>('meta[name="praetor-settings"]')?.content ?? '{}';
    return { ...DEFAULTS, ...(JSON.parse(text) as Partial<Settings>) };
}

export const settings: Settings = read();

/** The UI's path with leading and trailing slashes: /ui/ unless configured otherwise. */
export const basePath: string = new URL(document.baseURI).pathname;

/** What the agent tells the page about itself, in the document's head. */
export interface Settings {
    readonly datacenter: string;
    readonly primaryDatacenter: string;
    /** The agent's own node. */
    readonly node: string;
    /** The compatible Consul version. */
    readonly version: string;
    readonly praetorVersion: string;
    readonly praetorCommit: string;
    readonly aclsEnabled: boolean;
    /** The name of the plug-in for metrics; empty for none. */
    readonly metricsProvider: string;
    readonly metricsProviderOptions: Readonly<Record<string, unknown>>;
    /** Whether the agent passes questions on to a server of metrics. */
    readonly metricsProxy: boolean;
    /** Whether the agent serves scripts of its owner that bring plug-ins for metrics. */
    readonly providerScripts: boolean;
    /** Links to dashboards by the kind of page, with places like {{Service.Name}}. */
    readonly dashboards: Readonly<Record<string, string>>;
}

const DEFAULTS: Settings = {
    datacenter: 'dc1',
    primaryDatacenter: 'dc1',
    node: '',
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

/** Where the page lives, with both slashes: /ui/ unless the agent's owner chose another path. */
export const basePath: string = new URL(document.baseURI).pathname;

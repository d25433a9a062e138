import { apiRoot } from '../../../api/apiRoot';
import { session } from '../../../session/token';
import { settings } from '../../../settings';
import { prometheus } from './prometheus';
import type { Provider } from './providerApi';

const METHODS = ['init', 'serviceRecentSummarySeries', 'serviceRecentSummaryStats'] as const;
const registered = new Map<string, Provider>([['prometheus', prometheus]]);

declare global {
    interface Window {
        consul?: { registerMetricsProvider: (name: string, provider: Provider) => void };
    }
}

function register(name: string, provider: Provider): void {
    const missing = METHODS.find((method) => typeof provider[method] !== 'function');
    if (missing !== undefined) {
        throw new Error(`The metrics provider "${name}" does not implement ${missing}.`);
    }
    registered.set(name, provider);
}

/** Loads the provider scripts from the agent's configuration. They call `window.consul.registerMetricsProvider`. */
function loadScripts(): Promise<void> {
    window.consul = { registerMetricsProvider: register };
    return new Promise((resolve, reject) => {
        const script = document.createElement('script');
        script.src = new URL('assets/compiled-metrics-providers.js', document.baseURI).href;
        script.onload = () => resolve();
        script.onerror = () => reject(new Error('Failed to load the scripts in ui_config.metrics_provider_files.'));
        document.head.append(script);
    });
}

async function fetchMetrics(path: string, init: RequestInit = {}): Promise<Response> {
    const headers = new Headers(init.headers);
    const token = session()?.secret;
    if (token) {
        headers.set('X-Consul-Token', token);
    }
    return fetch(`${await apiRoot()}/v1/internal/ui/metrics-proxy${path}`, { ...init, headers });
}

async function start(): Promise<Provider> {
    if (settings.providerScripts) {
        await loadScripts();
    }
    const provider = registered.get(settings.metricsProvider);
    if (provider === undefined) {
        throw new Error(`No script registered the metrics provider "${settings.metricsProvider}".`);
    }
    provider.init({
        ...settings.metricsProviderOptions,
        metrics_proxy_enabled: settings.metricsProxy,
        fetch: fetchMetrics,
    });
    return provider;
}

let started: Promise<Provider> | undefined;

/** Returns the configured provider, initializing it on first use. */
export function metricsProvider(): Promise<Provider> {
    started ??= start();
    return started;
}

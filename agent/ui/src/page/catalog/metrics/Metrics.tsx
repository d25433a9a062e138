import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { ApiError, read, withQuery } from '../../../api/client';
import { FactRow } from '../../../part/FactRow';
import { useDatacenter } from '../../../route/router';
import { Chart } from './Chart';
import { metricsProvider } from './provider';
import type { Series, Stat } from './providerApi';
import './Metrics.css';

interface MetricsData {
    readonly series: Series;
    readonly stats: readonly Stat[];
}

/** Metrics servers typically scrape about every ten seconds. */
const PACE = 10_000;

/** Shows a service's recent traffic from the configured metrics provider. */
export function Metrics({ service }: { service: string }): JSX.Element | null {
    const dc = useDatacenter();
    const [metrics, setMetrics] = useState<MetricsData | undefined>(undefined);
    const [error, setError] = useState('');
    useEffect(() => {
        let isOver = false;
        let timer: ReturnType<typeof setTimeout>;
        let protocol: string | undefined;
        const again = async () => {
            if (document.visibilityState === 'visible') {
                try {
                    protocol ??= await protocolOf(service, dc);
                    const next = await loadMetrics(service, dc, protocol);
                    if (!isOver) {
                        setMetrics(next);
                        setError('');
                    }
                } catch (thrown) {
                    setError(thrown instanceof Error ? thrown.message : String(thrown));
                }
            }
            if (!isOver) {
                timer = setTimeout(again, PACE);
            }
        };
        void again();
        return () => {
            isOver = true;
            clearTimeout(timer);
        };
    }, [service, dc]);
    if (error !== '') {
        return <p class="soft text">Metrics unavailable: {error}</p>;
    }
    if (metrics === undefined) {
        // Reserve the space so that the list below does not jump.
        return <div class="metrics card" aria-busy="true" />;
    }
    if (metrics.series.data.length === 0 && metrics.stats.length === 0) {
        return (
            <p class="soft">No recent metrics for this service. Check that metrics are collected from its proxies.</p>
        );
    }
    return (
        <section class="metrics card" aria-label="Recent metrics">
            {metrics.series.data.length > 0 && <Chart series={metrics.series} />}
            <FactRow
                facts={metrics.stats.map((stat) => [
                    textOf(stat.label),
                    <span title={textOf(stat.desc)}>{stat.value}</span>,
                ])}
            />
        </section>
    );
}

async function protocolOf(service: string, dc: string): Promise<string> {
    const path = withQuery(`/v1/internal/ui/service-topology/${encodeURIComponent(service)}`, { dc, kind: '' });
    try {
        return (await read<{ Protocol?: string }>(path)).value.Protocol ?? '';
    } catch (error) {
        if (error instanceof ApiError && error.isTransient) {
            throw error;
        }
        // Providers treat an unknown protocol as TCP.
        return '';
    }
}

async function loadMetrics(service: string, dc: string, protocol: string): Promise<MetricsData> {
    const provider = await metricsProvider();
    const [series, { stats = [] }] = await Promise.all([
        provider.serviceRecentSummarySeries(service, dc, 'default', protocol, {}),
        provider.serviceRecentSummaryStats(service, dc, 'default', protocol, {}),
    ]);
    return { series: { ...series, data: series.data ?? [], labels: series.labels ?? {} }, stats };
}

/** Providers written for Consul's UI may return markup. A detached document runs no scripts and loads no resources. */
function textOf(markup: string): string {
    return new DOMParser().parseFromString(markup, 'text/html').body.textContent ?? '';
}

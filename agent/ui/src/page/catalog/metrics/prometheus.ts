import { shortNumber, shortTime, withUnit } from '../../../text/numbers';
import type { Provider, ProviderOptions, Series, Stat } from './providerApi';

/** Queries Prometheus for Envoy metrics, using the labels that Consul's Envoy configuration adds. */

interface Result {
    readonly metric: Readonly<Record<string, string>>;
    readonly value?: readonly [number, string];
    readonly values?: readonly (readonly [number, string])[];
}

/** The time range of the chart, in seconds. */
const SPAN = 15 * 60;

let options: ProviderOptions;

async function query(path: string, parameters: Record<string, string>): Promise<readonly Result[]> {
    const response = await options.fetch(`${path}?${new URLSearchParams(parameters)}`);
    if (!response.ok) {
        throw new Error(`Prometheus query failed: ${(await response.text()).trim() || `status ${response.status}`}`);
    }
    return ((await response.json()) as { data?: { result?: readonly Result[] } }).data?.result ?? [];
}

function hasRequests(protocol: string): boolean {
    return ['http', 'http2', 'grpc'].includes(protocol);
}

/** Selects the metrics of the service's public listener. */
function selector(listener: string, service: string, datacenter: string, namespace: string, ...more: string[]): string {
    const labels = {
        consul_source_service: service,
        consul_source_datacenter: datacenter,
        consul_source_namespace: namespace,
        [listener]: 'public_listener',
    };
    return `{${[...Object.entries(labels).map(([name, value]) => `${name}=${JSON.stringify(value)}`), ...more].join(',')}}`;
}

async function series(queries: Readonly<Record<string, string>>): Promise<Series['data']> {
    const end = Date.now() / 1000;
    const range = { start: String(end - SPAN), end: String(end), step: '10s', timeout: '8s' };
    const points = new Map<number, Series['data'][number] & Record<string, number>>();
    const responses = Object.entries(queries).map(async ([label, text]) => {
        for (const { values } of await query('/api/v1/query_range', { query: text, ...range })) {
            for (const [seconds, value] of values ?? []) {
                const time = Math.round(seconds * 1000);
                const point = points.get(time) ?? { time };
                point[label] = Number(value) || 0;
                points.set(time, point);
            }
        }
    });
    await Promise.all(responses);
    return [...points.values()].sort((a, b) => a.time - b.time);
}

const perSecond = (value: number) => withUnit(value, '/s').replace(' /', '/');
const bits = (value: number) => withUnit(value, 'bit/s');

/** Omits a statistic that has no data. */
async function stat(label: string, desc: string, text: string, format: (value: number) => string): Promise<Stat[]> {
    const [result] = await query('/api/v1/query', { query: text });
    const value = Number(result?.value?.[1] ?? Number.NaN);
    return Number.isFinite(value) ? [{ label, desc, value: format(value) }] : [];
}

export const prometheus: Provider = {
    init(given) {
        if (!given.metrics_proxy_enabled) {
            throw new Error(
                'The UI queries Prometheus through the agent. Set ui_config.metrics_proxy.base_url to the Prometheus URL.',
            );
        }
        options = given;
    },

    async serviceRecentSummarySeries(service, datacenter, namespace, protocol) {
        if (hasRequests(protocol)) {
            const rate = (codes: string) =>
                `sum(irate(envoy_http_downstream_rq_xx${selector('envoy_http_conn_manager_prefix', service, datacenter, namespace, codes)}[10m]))`;
            return {
                unitSuffix: ' requests/s',
                labels: {
                    Successes: 'Responses with a status other than 5xx',
                    Errors: 'Responses with a 5xx status',
                },
                data: await series({
                    Successes: rate('envoy_response_code_class!="5"'),
                    Errors: rate('envoy_response_code_class="5"'),
                }),
            };
        }
        const traffic = (direction: string) =>
            `8 * sum(irate(envoy_tcp_downstream_cx_${direction}_bytes_total${selector('envoy_tcp_prefix', service, datacenter, namespace)}[10m]))`;
        return {
            unitSuffix: 'bit/s',
            labels: { Received: 'Traffic from clients to the service', Sent: 'Traffic from the service to clients' },
            data: await series({ Received: traffic('rx'), Sent: traffic('tx') }),
        };
    },

    async serviceRecentSummaryStats(service, datacenter, namespace, protocol) {
        const http = selector('envoy_http_conn_manager_prefix', service, datacenter, namespace);
        const tcp = selector('envoy_tcp_prefix', service, datacenter, namespace);
        const rate = (metric: string, labels: string) => `rate(envoy_${metric}${labels}[15m])`;
        const errors = selector(
            'envoy_http_conn_manager_prefix',
            service,
            datacenter,
            namespace,
            'envoy_response_code_class="5"',
        );
        const quantile = (share: number) =>
            `histogram_quantile(${share}, sum by (le) (${rate('http_downstream_rq_time_bucket', http)}))`;
        const stats = hasRequests(protocol)
            ? [
                  stat('Requests', 'Average rate', `sum(${rate('http_downstream_rq_completed', http)})`, perSecond),
                  stat(
                      'Errors',
                      'Percentage of responses with a 5xx status',
                      `100 * sum(${rate('http_downstream_rq_xx', errors)}) / sum(${rate('http_downstream_rq_xx', http)})`,
                      (value) => `${shortNumber(value)} %`,
                  ),
                  stat('Median', 'Median request latency', quantile(0.5), shortTime),
                  stat('p99', '99th percentile of request latency', quantile(0.99), shortTime),
              ]
            : [
                  stat(
                      'Connections',
                      'New connections per second',
                      `sum(${rate('tcp_downstream_cx_total', tcp)})`,
                      perSecond,
                  ),
                  stat('Received', 'Average rate', `8 * sum(${rate('tcp_downstream_cx_rx_bytes_total', tcp)})`, bits),
                  stat('Sent', 'Average rate', `8 * sum(${rate('tcp_downstream_cx_tx_bytes_total', tcp)})`, bits),
                  stat(
                      'Unroutable',
                      'Connections with no route',
                      `sum(${rate('tcp_downstream_cx_no_route', tcp)})`,
                      perSecond,
                  ),
              ];
        return { stats: (await Promise.all(stats)).flat() };
    },
};

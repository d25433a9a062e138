import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { withQuery } from '../../api/client';
import { HISTORY } from '../../api/history';
import type { Check } from '../../api/records';
import { useHistory } from '../../api/useHistory';
import { Segments } from '../../part/Segments';
import { useNow } from '../../part/useNow';
import { useDatacenter, useParameter } from '../../route/router';
import { count } from '../../text/numbers';
import { millisecondsOf } from '../../text/time';
import { type Counts, healthSeries, type Interval, worse } from './healthSeries';
import './HealthChart.css';

/** Bounds the cost of the chart. With more health changes than this, it covers less time. */
const MAX_RECORDS = 1000;
const POLL_SECONDS = 10;
const BARS = 60;
const RANGES = [
    ['1h', 'Hour'],
    ['24h', 'Day'],
    ['168h', 'Week'],
] as const;
const TIME = new Intl.DateTimeFormat(undefined, { weekday: 'short', hour: 'numeric', minute: 'numeric' });

interface HealthChartProps {
    /** The checks that are not passing now. */
    readonly checks: readonly Check[];
    /** Whether ACLs may hide some checks. */
    readonly isPartial: boolean;
}

/** The number of failing checks over time, from the history journal. */
export function HealthChart({ checks, isPartial }: HealthChartProps): JSX.Element | null {
    const [chosen, setRange] = useParameter('range', RANGES[0][0]);
    const [range] = RANGES.find(([each]) => each === chosen) ?? RANGES[0];
    // Leader changes show how far the journal of a quiet cluster reaches back.
    const path = withQuery(HISTORY, { kind: 'check,restore,leader', limit: MAX_RECORDS, dc: useDatacenter() });
    const { value, error } = useHistory(path, true, POLL_SECONDS);
    const step = millisecondsOf(range) / BARS;
    const first = Math.floor(useNow() / step) - BARS + 1;
    const series = useMemo(
        () =>
            healthSeries(
                checks,
                value?.records ?? [],
                Array.from({ length: BARS }, (_, bar) => (first + bar) * step),
            ),
        [checks, value, first, step],
    );
    if (value === undefined && error === undefined) {
        return null;
    }
    const hasData = error === undefined && series.some(({ worst }) => worst);
    return (
        <section class="overview-history" aria-label="Health over time">
            <div class="row">
                <h2>Health over time</h2>
                {hasData && (
                    <span class="push">
                        <Segments label="Time range" options={RANGES} value={range} onChoose={setRange} />
                    </span>
                )}
            </div>
            <div class="health-chart card">
                {hasData ? (
                    <Bars series={series} />
                ) : (
                    <p class="soft">
                        {error
                            ? 'History is not available.'
                            : 'No health changes are recorded, or history is disabled.'}
                    </p>
                )}
                {hasData && value?.next !== undefined && !series[0]?.worst && (
                    <p class="soft">Covers only the latest health changes.</p>
                )}
                {isPartial && <p class="soft">Includes only the checks that you can read.</p>}
            </div>
        </section>
    );
}

const describe = ({ critical, warning }: Counts) => `${count(critical)} critical, ${count(warning)} warning`;

function Bars({ series }: { series: readonly Interval[] }): JSX.Element {
    const known = series.flatMap(({ worst }) => worst ?? []);
    const top = Math.max(4, ...known.map(({ critical, warning }) => critical + warning));
    const summary = `Failing checks at worst: ${describe(known.reduce(worse))}`;
    const part = (kind: string, checks: number) =>
        checks > 0 && <i class={`health-${kind}`} style={{ height: `${(100 * checks) / top}%` }} />;
    return (
        <>
            <div class="health-plot soft" role="img" aria-label={summary}>
                <div class="health-scale">
                    <span>{count(top)}</span>
                    <span>0</span>
                </div>
                <div class="health-bars">
                    {series.map(({ start, worst }) => (
                        <div key={start} title={`${TIME.format(start)}: ${worst ? describe(worst) : 'no history'}`}>
                            {worst && part('warning', worst.warning)}
                            {worst && part('critical', worst.critical)}
                            {!worst?.warning && !worst?.critical && (
                                <i class={worst ? 'health-passing' : 'health-unknown'} />
                            )}
                        </div>
                    ))}
                </div>
                <div class="health-times">
                    <span>{TIME.format(series[0]?.start)}</span>
                    <span>{TIME.format(series[BARS / 2]?.start)}</span>
                    <span>Now</span>
                </div>
            </div>
            <p class="health-legend soft">
                <span>
                    <i class="health-critical" /> Critical checks
                </span>
                <span>
                    <i class="health-warning" /> Warnings
                </span>
                <span>
                    <i class="health-passing" /> None failing
                </span>
                {known.length < BARS && (
                    <span>
                        <i class="health-unknown" /> No history
                    </span>
                )}
            </p>
        </>
    );
}

import type { JSX, TargetedPointerEvent } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { withUnit } from '../../../text/numbers';
import { labelsOf, stack } from './layers';
import type { Series } from './providerApi';
import './Chart.css';

const WIDTH = 600;
const HEIGHT = 72;

/** A stacked time series chart. The legend shows the values under the pointer, or else the latest values. */
export function Chart({ series }: { series: Series }): JSX.Element {
    const [pointed, setPointed] = useState<number | undefined>(undefined);
    const { layers, peak } = useMemo(() => stack(series, WIDTH, HEIGHT), [series]);
    const last = series.data.length - 1;
    const index = Math.min(pointed ?? last, last);
    const point = series.data[index];
    const follow = (event: TargetedPointerEvent<SVGSVGElement>) => {
        const { left, width } = event.currentTarget.getBoundingClientRect();
        setPointed(Math.round(((event.clientX - left) / width) * last));
    };
    const format = (value: number) => withUnit(value, series.unitSuffix);
    return (
        <figure class="chart">
            <svg
                viewBox={`0 0 ${WIDTH} ${HEIGHT}`}
                preserveAspectRatio="none"
                aria-hidden="true"
                focusable="false"
                onPointerMove={follow}
                onPointerLeave={() => setPointed(undefined)}
            >
                {layers.map((layer, place) => (
                    <path key={layer.label} class={classOf(layer.label, place)} d={layer.path} />
                ))}
                {pointed !== undefined && <path class="chart-line" d={`M${(index / last) * WIDTH} 0V${HEIGHT}`} />}
            </svg>
            <figcaption class="soft">
                {labelsOf(series).map((label, place) => (
                    <span key={label} title={series.labels[label]}>
                        <i class={`chart-mark ${classOf(label, place)}`} />
                        {label} <span class="chart-value">{format(Number(point?.[label]) || 0)}</span>
                    </span>
                ))}
                <span class="push">
                    {pointed === undefined || point === undefined
                        ? `peak ${format(peak)}`
                        : new Date(point.time).toLocaleTimeString()}
                </span>
            </figcaption>
        </figure>
    );
}

/** Errors are always red, regardless of their position. */
function classOf(label: string, place: number): string {
    return /error|fail/i.test(label) ? 'layer-bad' : `layer-${place % 3}`;
}

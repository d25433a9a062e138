import type { JSX } from 'preact';
import { quantile } from '../../text/distance';
import './Histogram.css';

interface HistogramProps {
    /** The values in ascending order. */
    readonly sorted: readonly number[];
    readonly format: (value: number) => string;
}

const BARS = 60;
const HEIGHT = 72;

/** A histogram with a mark at the median. */
export function Histogram({ sorted, format }: HistogramProps): JSX.Element {
    const end = (sorted.at(-1) ?? 0) || 1;
    const counts = new Array<number>(BARS).fill(0);
    for (const value of sorted) {
        const bar = Math.min(BARS - 1, Math.floor((value / end) * BARS));
        counts[bar] = (counts[bar] ?? 0) + 1;
    }
    const most = Math.max(...counts);
    const median = quantile(sorted, 0.5);
    return (
        <figure class="histogram card">
            <svg viewBox={`0 0 ${BARS * 10} ${HEIGHT}`} preserveAspectRatio="none" aria-hidden="true" focusable="false">
                {counts.map((count, index) => {
                    const height = count === 0 ? 0 : Math.max(2, (count / most) * HEIGHT);
                    return <rect key={index} x={index * 10 + 1} y={HEIGHT - height} width={8} height={height} />;
                })}
                <path d={`M${(median / end) * BARS * 10} 0V${HEIGHT}`} />
            </svg>
            <figcaption class="soft">
                <span>0 ms</span>
                <span>the line marks the median</span>
                <span>{format(end)}</span>
            </figcaption>
        </figure>
    );
}

import type { Series } from './providerApi';

/** One series as an area stacked on the previous ones. */
export interface Layer {
    readonly label: string;
    /** The outline as SVG path data. */
    readonly path: string;
}

export interface Layers {
    readonly layers: readonly Layer[];
    /** The largest total, which is drawn at the top of the chart. */
    readonly peak: number;
}

/** The series names, excluding the total. */
export function labelsOf(series: Series): readonly string[] {
    return Object.keys(series.labels).filter((label) => label !== 'Total');
}

/** Stacks the series in an area of the given size. Pure. */
export function stack(series: Series, width: number, height: number): Layers {
    const { data } = series;
    const labels = labelsOf(series);
    const first = data[0]?.time ?? 0;
    const span = (data.at(-1)?.time ?? 0) - first || 1;
    const heightOf = (point: Series['data'][number], label: string) => Math.max(0, Number(point[label]) || 0);
    const peak = Math.max(0, ...data.map((point) => labels.reduce((sum, label) => sum + heightOf(point, label), 0)));
    const at = (point: Series['data'][number], sum: number) =>
        `${round(((point.time - first) / span) * width)} ${round(height - (sum / (peak || 1)) * height)}`;
    let floor = data.map(() => 0);
    const layers = labels.map((label) => {
        const ceiling = data.map((point, index) => (floor[index] ?? 0) + heightOf(point, label));
        const upper = data.map((point, index) => at(point, ceiling[index] ?? 0));
        const lower = data.map((point, index) => at(point, floor[index] ?? 0)).reverse();
        floor = ceiling;
        return { label, path: data.length === 0 ? '' : `M${[...upper, ...lower].join('L')}Z` };
    });
    return { layers, peak };
}

const round = (value: number) => Math.round(value * 10) / 10;

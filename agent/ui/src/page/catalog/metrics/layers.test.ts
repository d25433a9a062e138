import { expect, it } from 'vitest';
import { stack } from './layers';

const labels = { Total: '', Successes: '', Errors: '' };

it('stacks values up to the highest sum', () => {
    const data = [
        { time: 1000, Successes: 3, Errors: 1 },
        { time: 2000, Successes: 1 },
    ] as never;
    expect(stack({ unitSuffix: '', labels, data }, 100, 40)).toEqual({
        peak: 4,
        layers: [
            { label: 'Successes', path: 'M0 10L100 30L100 40L0 40Z' },
            { label: 'Errors', path: 'M0 0L100 30L100 30L0 10Z' },
        ],
    });
});

it('draws nothing without data', () => {
    const { peak, layers } = stack({ unitSuffix: '', labels, data: [] }, 100, 40);
    expect(peak).toBe(0);
    expect(layers.map((layer) => layer.path)).toEqual(['', '']);
});

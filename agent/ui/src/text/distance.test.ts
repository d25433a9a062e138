import { expect, it } from 'vitest';
import { quantile, roundTrip } from './distance';

const at = (x: number, y: number, Height = 0, Adjustment = 0) => ({ Vec: [x, y], Error: 0, Height, Adjustment });

it.each([
    [at(0, 0), at(0.003, 0.004), 5],
    [at(0, 0, 0.001), at(0.003, 0.004, 0.002), 8],
    [at(0, 0, 0, 0.001), at(0.003, 0.004), 6],
    // An adjustment that makes the distance negative is ignored.
    [at(0, 0, 0, -0.01), at(0.003, 0.004), 5],
])('distance %#', (a, b, expected) => {
    expect(roundTrip(a, b)).toBeCloseTo(expected, 9);
});

it('finds quantiles', () => {
    expect(quantile([1, 2, 3, 4], 0.5)).toBe(3);
    expect(quantile([1], 0.95)).toBe(1);
    expect(quantile([], 0.5)).toBe(0);
});

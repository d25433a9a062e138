import { expect, it } from 'vitest';
import { lengthOf, millisecondsOf } from './time';

it.each([
    [0, '0 s'],
    [-5, '0 s'],
    [59_999, '59 s'],
    [60_000, '1 min'],
    [3_600_000, '1 h'],
    [11_520_000, '3 h 12 min'],
    [86_400_000 + 60_000, '1 d'],
    [90_000_000, '1 d 1 h'],
])('formats %d ms as %s', (milliseconds, text) => {
    expect(lengthOf(milliseconds)).toBe(text);
});

it.each([
    ['', 0],
    ['10s', 10_000],
    ['1m30s', 90_000],
    ['1h0m0.5s', 3_600_500],
    ['250ms', 250],
])('%s is %d ms', (duration, milliseconds) => {
    expect(millisecondsOf(duration)).toBe(milliseconds);
});

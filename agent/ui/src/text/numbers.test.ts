import { expect, it } from 'vitest';
import { shortNumber, shortTime, withUnit } from './numbers';

it.each([
    [0, '0'],
    [0.004, '0'],
    [0.25, '0.25'],
    [12.345, '12.3'],
    [999, '999'],
    [1234, '1.23k'],
    [2_500_000, '2.5M'],
    [3e9, '3G'],
])('formats %d as %s', (value, text) => {
    expect(shortNumber(value)).toBe(text);
});

it('formats short and long durations', () => {
    expect(shortTime(12.34)).toBe('12.3 ms');
    expect(shortTime(1500)).toBe('1.5 s');
});

it.each([
    [1234, 'bit/s', '1.23 kbit/s'],
    [7, 'bit/s', '7 bit/s'],
    [1234, ' rps', '1.23k rps'],
    [5, '', '5'],
])('%d with the unit "%s" is %s', (value, unit, text) => {
    expect(withUnit(value, unit)).toBe(text);
});

import { expect, it } from 'vitest';
import { fitting } from './fitting';

it.each([
    [[], 0],
    [['a'], 1],
    [['x'.repeat(200)], 1],
    [['x'.repeat(200), 'b'], 1],
    [['blue', 'v2', 'http'], 3],
    [['blue', 'v2', 'http', 'a-longer-one', 'c'], 3],
])('%j', (tags, expected) => {
    expect(fitting(tags, 26)).toBe(expected);
});

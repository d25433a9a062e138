import { describe, expect, it } from 'vitest';
import { breakLine, type Edit, shiftLines, stepOf } from './indent';

/** Parses text whose selection is marked by two bars, or whose caret is marked by one. */
function read(marked: string): [string, number, number] {
    const start = marked.indexOf('|');
    const end = marked.lastIndexOf('|');
    return [marked.replaceAll('|', ''), start, end === start ? start : end - 1];
}

function show(text: string, { from, to, text: inserted, start, end }: Edit): string {
    const result = text.slice(0, from) + inserted + text.slice(to);
    const bar = start === end ? '' : '|';
    return `${result.slice(0, start)}|${result.slice(start, end)}${bar}${result.slice(end)}`;
}

describe('the Tab key', () => {
    it.each([
        ['a|b', 'a  |b', 'a|b'],
        ['a:\n    |b', 'a:\n        |b', 'a:\n|b'],
        ['\ta\n|', '\ta\n\t|', '\ta\n|'],
        ['|a\nb|', '  |a\n  b|', '|a\nb|'],
        ['  a\n|  b\n|  c', '  a\n  |  b\n|  c', '  a\n|b\n|  c'],
        ['  |a\n\n    b|', '    |a\n\n      b|', '|a\n\n  b|'],
    ])('indents and outdents %j', (marked, right, left) => {
        const [text, start, end] = read(marked);
        expect(show(text, shiftLines(text, start, end, false))).toBe(right);
        expect(show(text, shiftLines(text, start, end, true))).toBe(left);
    });
});

describe('the Enter key', () => {
    it.each([
        ['a|', 'a\n|'],
        ['  a|b', '  a\n  |b'],
        ['  {|', '  {\n    |'],
        ['    a:|', '    a:\n        |'],
        ['  a |x| b', '  a \n  | b'],
    ])('keeps the indentation of %j', (marked, expected) => {
        const [text, start, end] = read(marked);
        expect(show(text, breakLine(text, start, end))).toBe(expected);
    });
});

describe('the indent unit', () => {
    it.each([
        ['', '  '],
        ['a\n\tb', '\t'],
        ['a\n        b\n    c', '    '],
    ])('of %j is %j', (text, step) => {
        expect(stepOf(text)).toBe(step);
    });
});

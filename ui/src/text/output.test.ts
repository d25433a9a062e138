import { expect, it } from 'vitest';
import { errorOf, formatOutput } from './output';

it.each([
    [
        'Get "http://10.0.0.1:80/h": dial tcp 10.0.0.1:80: connect: connection refused',
        'connection refused (10.0.0.1:80)',
    ],
    ['dial tcp [::1]:80: i/o timeout', 'i/o timeout ([::1]:80)'],
    ['Get "http://a/h": context deadline exceeded', 'context deadline exceeded (http://a/h)'],
    ['HTTP GET http://a/h: 503 Service Unavailable Output: {\n "db": 0}', '503 Service Unavailable: { "db": 0}'],
    ['HTTP GET http://a/h: 500 Internal Server Error Output: ', '500 Internal Server Error'],
    ['\n disk full\ndetails', 'disk full'],
])('puts the error first: %s', (output, expected) => {
    expect(errorOf(output)).toBe(expected);
});

it('indents JSON and leaves everything else alone', () => {
    expect(formatOutput('{"a":1}')).toBe('{\n  "a": 1\n}');
    expect(formatOutput('HTTP GET http://a: 200 OK Output: {"a":1}')).toBe(
        'HTTP GET http://a: 200 OK Output:\n{\n  "a": 1\n}',
    );
    expect(formatOutput('{"cut": ')).toBe('{"cut": ');
    expect(formatOutput('[WARN] low disk')).toBe('[WARN] low disk');
});

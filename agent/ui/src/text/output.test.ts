import { expect, it } from 'vitest';
import { errorOf, formatOutput, shapeOf } from './output';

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

it('errors that differ only by address, port, time or duration have one shape', () => {
    const shapes = (...outputs: string[]) => new Set(outputs.map(shapeOf)).size;
    const targets = ['127.0.2.6:9000', '10.1.22.133:80', '[fd00::1]:443', '[::1]:9', 'db-1.internal:5432', 'fd00::a:1'];
    expect(shapes(...targets.map((target) => `address is not allowed by agentless.check_cidrs (${target})`))).toBe(1);
    expect(shapes(...targets.map((target) => `dial tcp ${target}: connect: connection refused`))).toBe(1);
    expect(shapes(...['1.5s', '250ms', '1m30s', '3 seconds'].map((time) => `timed out after ${time}, giving up`))).toBe(
        1,
    );
    expect(shapes('Get "http://a:1/x": EOF', 'Get "https://b/y?z": EOF')).toBe(1);
    expect(shapes('lookup a.example: no such host', 'lookup b: no such host')).toBe(1);
    expect(shapes('port 80 closed at 2026-01-02T03:04:05Z', 'port 443 closed at 2026-02-03T04:05:06.7Z')).toBe(1);
    expect(shapes('HTTP GET http://a: 500 Error Output: x', 'HTTP GET http://a: 503 Error Output: x')).toBe(2);
    expect(shapes('dial tcp a:80: i/o timeout', 'dial tcp a:80: connect: connection refused')).toBe(2);
    expect(shapes('exit status 1', 'exit status 2', '2 shards lost', '2 slots lost')).toBe(4);
});

import { describe, expect, it } from 'vitest';
import { ApiError, type ApiResponse } from './client';
import { type Environment, type Live, LiveRead } from './LiveRead';

/**
 * Returns scripted responses in order and records the requests and pauses. A request after the last response blocks
 * forever.
 */
class Script implements Environment {
    readonly requests: string[] = [];
    readonly pauses: number[] = [];
    private time = 0;

    constructor(private readonly responses: (ApiResponse<unknown> | ApiError)[]) {}

    now = () => this.time;
    mayBlock = () => true;
    hasDraft = () => false;

    read = async (path: string, signal: AbortSignal): Promise<ApiResponse<unknown>> => {
        this.requests.push(path);
        const response = this.responses.shift();
        if (response === undefined) {
            return new Promise((_, reject) => signal.addEventListener('abort', () => reject(new Error('aborted'))));
        }
        if (response instanceof ApiError) {
            throw response;
        }
        return response;
    };

    pause = async (milliseconds: number): Promise<void> => {
        this.pauses.push(milliseconds);
        this.time += Math.max(0, milliseconds);
    };
}

/** Runs until all responses are consumed. */
async function play(...responses: (ApiResponse<unknown> | ApiError)[]) {
    const count = responses.length;
    const script = new Script(responses);
    const live = new LiveRead('/v1/kv/a', script);
    const states: Live<unknown>[] = [];
    live.listen((state) => states.push(state));
    live.resume();
    while (script.requests.length <= count) {
        await Promise.resolve();
    }
    live.pause();
    return { script, states: states.slice(1) };
}

describe('LiveRead', () => {
    it('blocks on the index of the last response', async () => {
        const { script, states } = await play({ value: 'a', index: 5 }, { value: 'b', index: 7 });
        expect(script.requests).toEqual(['/v1/kv/a', '/v1/kv/a?index=5&wait=60s', '/v1/kv/a?index=7&wait=60s']);
        expect(states.map((state) => state.value)).toEqual(['a', 'b']);
    });

    it('waits longer after a value that asks for it', async () => {
        const script = new Script([
            { value: 5000, index: 5 },
            { value: 0, index: 6 },
        ]);
        const live = new LiveRead('/v1/kv/a', script, Number);
        live.resume();
        while (script.requests.length < 3) {
            await Promise.resolve();
        }
        live.pause();
        expect(script.pauses).toEqual([5000, 900]);
    });

    it('does not notify when the wait times out without a change', async () => {
        const { states } = await play({ value: 'a', index: 5 }, { value: 'a', index: 5 });
        expect(states).toHaveLength(1);
    });

    it('resets when the index goes backwards', async () => {
        const { script, states } = await play({ value: 'a', index: 50 }, { value: 'b', index: 3 });
        expect(script.requests.at(-1)).toBe('/v1/kv/a');
        expect(states.at(-1)?.value).toBe('b');
    });

    it('keeps the value while the agent is unreachable, and recovers', async () => {
        const { states } = await play({ value: 'a', index: 5 }, new ApiError(0, 'gone'), { value: 'a', index: 5 });
        expect(states.map((state) => [state.value, state.error?.message])).toEqual([
            ['a', undefined],
            ['a', 'gone'],
            ['a', undefined],
        ]);
    });

    it('drops the value when permission is denied', async () => {
        const { states } = await play({ value: 'a', index: 5 }, new ApiError(403, 'Permission denied'));
        expect(states.at(-1)).toMatchObject({ value: undefined, error: { status: 403 } });
    });

    it('blocks until a missing object is created', async () => {
        const { script, states } = await play(new ApiError(404, 'none', 8), { value: 'a', index: 9 });
        expect(script.requests).toEqual(['/v1/kv/a', '/v1/kv/a?index=8&wait=60s', '/v1/kv/a?index=9&wait=60s']);
        expect(states.map((state) => [state.value, state.error?.status])).toEqual([
            [undefined, 404],
            ['a', undefined],
        ]);
    });

    it('backs off while requests fail', async () => {
        const { script } = await play(...Array.from({ length: 12 }, () => new ApiError(500, 'No cluster leader')));
        expect(script.pauses[0]).toBeLessThanOrEqual(1_250);
        expect(script.pauses.at(-1)).toBeGreaterThan(11_000);
        expect(Math.max(...script.pauses)).toBeLessThanOrEqual(18_750);
    });

    it('limits a frequently changing query to about one request per second', async () => {
        const { script } = await play({ value: 1, index: 1 }, { value: 2, index: 2 }, { value: 3, index: 3 });
        expect(script.pauses).toEqual([900, 900, 900]);
    });
});

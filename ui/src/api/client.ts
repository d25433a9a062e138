import { session } from '../session/token';
import { apiRoot } from './apiRoot';

/** An answer that says no, or none at all (status 0). */
export class ApiError extends Error {
    readonly status: number;
    /** To wait until what was asked for exists; 0 when there is none. */
    readonly index: number;

    constructor(status: number, text: string, index = 0) {
        super(text);
        this.status = status;
        this.index = index;
    }

    get isRefusal(): boolean {
        return this.status === 403 || this.status === 401;
    }
}

export interface Answer<T> {
    readonly value: T;
    /** The index of what was read, to wait for the next change; 0 when there is none. */
    readonly index: number;
}

export interface Call {
    readonly method?: 'GET' | 'PUT' | 'POST' | 'DELETE';
    /** Sent as JSON; text and bytes go as they are. */
    readonly body?: unknown;
    readonly signal?: AbortSignal;
    /** In place of that of the session. */
    readonly token?: string;
}

/** Adds parameters to a path; those that are undefined are left out, true has no value. */
export function withQuery(path: string, parameters: Record<string, string | number | true | undefined>): string {
    const parts = Object.entries(parameters)
        .filter(([, value]) => value !== undefined)
        .map(([name, value]) => (value === true ? name : `${name}=${encodeURIComponent(String(value))}`));
    return parts.length === 0 ? path : `${path}${path.includes('?') ? '&' : '?'}${parts.join('&')}`;
}

/** Asks the agent that served this page. The path begins with /v1/. Throws an ApiError for every answer but 2xx. */
export async function ask(path: string, call: Call = {}): Promise<Response> {
    const headers = new Headers();
    const token = call.token ?? session()?.secret;
    if (token) {
        headers.set('X-Consul-Token', token);
    }
    const init: RequestInit = { method: call.method ?? 'GET', headers, cache: 'no-store', credentials: 'same-origin' };
    if (call.signal) {
        init.signal = call.signal;
    }
    if (call.body !== undefined) {
        const isRaw = typeof call.body === 'string' || call.body instanceof Blob || call.body instanceof Uint8Array;
        init.body = isRaw ? (call.body as BodyInit) : JSON.stringify(call.body);
    }
    let response: Response;
    try {
        response = await fetch((await apiRoot()) + path, init);
    } catch (fault) {
        if (call.signal?.aborted) {
            throw fault;
        }
        throw new ApiError(0, 'The agent does not answer.');
    }
    if (!response.ok) {
        const text = (await response.text()).trim();
        throw new ApiError(response.status, text || wordsFor(response.status), indexOf(response));
    }
    return response;
}

function wordsFor(status: number): string {
    return status === 404 ? 'It does not exist.' : `The agent answered with status ${status}.`;
}

function indexOf(response: Response): number {
    return Number(response.headers.get('X-Consul-Index') ?? 0);
}

/** The flags of a key have 64 bits, more than a number holds: large ones stay text. */
export function parseJson(text: string): unknown {
    // Quotes inside of a JSON text are escaped, so this can only be the name of a property.
    return JSON.parse(text.replace(/"Flags":(\s*)(\d{16,})/g, '"Flags":$1"$2"'));
}

/** Reads JSON. */
export async function read<T>(path: string, call: Call = {}): Promise<Answer<T>> {
    const response = await ask(path, call);
    const text = await response.text();
    return { value: (text === '' ? null : parseJson(text)) as T, index: indexOf(response) };
}

import { once } from 'node:events';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Agent } from './Agent';

export interface PrefixProxy {
    readonly url: string;
    /** The requested paths that were not under /consul/. */
    readonly outside: readonly string[];
    readonly close: () => void;
}

/** Starts a reverse proxy that serves an agent's UI at /consul/ui/ and its API at /consul/v1/. */
export async function startPrefixProxy(agent: Agent): Promise<PrefixProxy> {
    const outside: string[] = [];
    const proxy = createServer((incoming, outgoing) => {
        const { url = '', method, headers } = incoming;
        if (!url.startsWith('/consul/')) {
            outside.push(url);
            outgoing.writeHead(404).end();
            return;
        }
        const forwarded = request(agent.url + url.replace('/consul/v1/', '/v1/'), { method, headers }, (response) => {
            response.pipe(outgoing.writeHead(response.statusCode ?? 502, response.headers));
        });
        incoming.pipe(forwarded.on('error', () => outgoing.destroy()));
    });
    await once(proxy.listen(0, '127.0.0.1'), 'listening');
    const close = () => {
        proxy.closeAllConnections();
        proxy.close();
    };
    return { url: `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`, outside, close };
}

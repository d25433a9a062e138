import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer } from 'node:net';

/**
 * Each of up to four workers gets its own port range, above the ports of the Java tests and below the kernel's
 * ephemeral range.
 */
const EACH = 190;
const FIRST = 32_000 + (Number(process.env.TEST_PARALLEL_INDEX ?? 0) % 4) * EACH;
const END = FIRST + EACH;

let next = FIRST + Math.floor(Math.random() * EACH);

/** Returns ports on 127.0.0.1 that are free for both TCP and UDP. */
export async function freePorts(count: number): Promise<readonly number[]> {
    const found: number[] = [];
    while (found.length < count) {
        // Advance before awaiting, so that concurrent callers get different ports.
        const port = next;
        next = next + 1 < END ? next + 1 : FIRST;
        if (await isFree(port)) {
            found.push(port);
        }
    }
    return found;
}

async function isFree(port: number): Promise<boolean> {
    const stream = createServer();
    const datagrams = createSocket('udp4');
    try {
        stream.listen(port, '127.0.0.1');
        await once(stream, 'listening');
        datagrams.bind(port, '127.0.0.1');
        await once(datagrams, 'listening');
        return true;
    } catch {
        return false;
    } finally {
        stream.close();
        datagrams.close();
    }
}

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { type BrowserServer, chromium, type Page, test } from '@playwright/test';
import { fillFolder, fillServices, generateChanges } from '../data/large';
import { Agent } from '../support/Agent';
import { browser } from '../support/browser';
import { ROOT } from '../support/directories';
import { cpuTime } from './processes';
import { MEASUREMENT, type Measurement } from './ResultReporter';
import { firstRow, scroll } from './timing';

/** How long to count requests and CPU time, in seconds. */
const SECONDS = Number(process.env.PRAETOR_BENCH_SECONDS ?? 60);

let server: BrowserServer;

test.beforeAll(async () => {
    server = await chromium.launchServer(browser());
});

test.afterAll(() => server?.close());

function record(name: string, unit: string, value: number): void {
    const measurement: Measurement = { name, unit, value };
    test.info().annotations.push({ type: MEASUREMENT, description: JSON.stringify(measurement) });
}

async function recordScrolling(name: string, page: Page): Promise<void> {
    const { late, longest } = await scroll(page);
    record(`${name}: late frames while scrolling`, '%', 100 * late);
    record(`${name}: longest frame`, 'ms', longest);
}

/** Runs `work` on a new page in a fresh browser session with an empty cache. */
async function onPage(work: (page: Page) => Promise<void>): Promise<void> {
    const client = await chromium.connect(server.wsEndpoint());
    await work(await client.newPage({ viewport: { width: 1280, height: 800 } }));
    await client.close();
}

test('size', () => {
    const folder = join(ROOT, 'agent/ui/dist');
    const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
    const sizes = files.map((file) => gzipSync(readFileSync(join(file.parentPath, file.name))).length);
    record('all files, compressed', 'kB', sizes.reduce((sum, size) => sum + size, 0) / 1000);
});

/** A baseline for the UI's lists: the best that this browser can do with plain rows and no script. */
test('plain list', () =>
    onPage(async (page) => {
        const cells = Array.from({ length: 5 }, (_, column) => `<span>some text ${column}</span>`).join(' ');
        await page.setContent(`<div style="line-height: 44px">${cells}</div>`.repeat(5_000));
        await recordScrolling('5,000 plain rows', page);
    }));

test('large lists', async () => {
    const agent = await Agent.start({ node: 'large' });
    try {
        await fillServices(agent, 5_000, 4);
        await fillFolder(agent, 'folder', 50_000);
        for (const [name, path] of [
            ['5,000 services, 20,000 instances', 'services'],
            ['50,000 keys in a folder', 'kv/folder/'],
        ] as const) {
            await onPage(async (page) => {
                const times = await firstRow(page, `${agent.url}/ui/dc1/${path}`);
                record(`${name}: document loaded to first row`, 'ms', times.sinceDocument);
                record(`${name}: list response to first row`, 'ms', times.sinceResponse);
                record(`${name}: main thread CPU until first row`, 'ms', times.cpu);
                await recordScrolling(name, page);
            });
        }
    } finally {
        await agent.stop();
    }
});

test('idle and busy cluster', async () => {
    const services = 1_000;
    const agent = await Agent.start({ node: 'restless' });
    try {
        await fillServices(agent, services, 4);
        await onPage(async (page) => {
            await page.goto(`${agent.url}/ui/dc1/services`);
            await page.getByRole('row').nth(5).waitFor();
            await count(page, '1,000 services, no changes');
            const stop = generateChanges(agent, services);
            await count(page, '1,000 services, 10 changes per second');
            await stop();
        });
    } finally {
        await agent.stop();
    }
});

async function count(page: Page, name: string): Promise<void> {
    // Let the activity from loading the page settle.
    await wait(3_000);
    let requests = 0;
    const add = () => {
        requests += 1;
    };
    page.on('request', add);
    const before = cpuTime(server.process().pid ?? 0);
    await wait(SECONDS * 1000);
    const used = cpuTime(server.process().pid ?? 0) - before;
    page.off('request', add);
    record(`${name}: requests per minute`, '1/min', (requests * 60) / SECONDS);
    record(`${name}: browser CPU, share of one core`, '%', (100 * used) / SECONDS);
}

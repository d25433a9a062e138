import type { Locator, Page } from '@playwright/test';
import { instance, register } from '../data/catalog';
import { expect, test } from '../support/test';

test('an instance that turns critical updates without a reload', async ({ page, agent }) => {
    await register(agent, instance('alive-1', 'alive', 'passing', 'all is well'));
    await page.goto(`${agent.url}/ui/dc1/services/alive/instances`);
    const row = page.getByRole('row', { name: /alive-alive-1/ });
    await expect(row).toContainText('Passing');
    await register(agent, instance('alive-1', 'alive', 'critical', 'the disk is full'));
    await expect(row).toContainText('Critical');
    await expect(row).toContainText('the disk is full');
});

test('the scroll position holds when rows are inserted above', async ({ page, agent }) => {
    for (let number = 100; number < 200; number += 1) {
        await register(agent, instance('many', `place-${number}`, 'passing'));
    }
    await page.goto(`${agent.url}/ui/dc1/services?filter=place&sort=Name:asc`);
    const count = page.getByRole('search').getByRole('status');
    await expect(count).toContainText('100');
    const read = page.getByRole('row', { name: /place-160/ });
    // The list renders only visible rows, so the target row does not exist until we scroll to it.
    await page.mouse.move(600, 400);
    await expect(async () => {
        await page.mouse.wheel(0, 500);
        await expect(read).toBeInViewport({ timeout: 200 });
    }).toPass();
    const before = await settledPosition(read);
    for (let number = 0; number < 7; number += 1) {
        await register(agent, instance('many', `place-0${number}`, 'passing'));
    }
    await expect(count).toContainText('107');
    expect(await settledPosition(read)).toBe(before);
});

test('a background tab stops polling and refreshes when shown', async ({ page, agent }) => {
    await page.goto(`${agent.url}/ui/dc1/services?filter=hidden`);
    await expect(page.getByText('No matching services')).toBeVisible();
    await show(page, 'hidden');
    const requests: string[] = [];
    page.on('request', (request) => requests.push(request.url()));
    await register(agent, instance('hidden-1', 'hidden', 'passing'));
    // Once a second page shows the change, the hidden page would have received it too.
    const other = await page.context().newPage();
    await other.goto(`${agent.url}/ui/dc1/services?filter=hidden`);
    await expect(other.getByRole('row', { name: /hidden/ })).toBeVisible();
    expect(requests).toEqual([]);
    await show(page, 'visible');
    await expect(page.getByRole('row', { name: /hidden/ })).toBeVisible();
});

test('the UI reports an unreachable agent and recovers after it restarts', async ({ page, launch, watch }) => {
    watch.expect(/ERR_CONNECTION_REFUSED|ERR_CONNECTION_RESET|ERR_EMPTY_RESPONSE|ERR_INCOMPLETE_CHUNKED_ENCODING/);
    const agent = await launch({ node: 'back', flags: ['-server', '-bootstrap', '-ui'] });
    await agent.ready();
    await register(agent, instance('n', 'before', 'passing'));
    await page.goto(`${agent.url}/ui/dc1/services`);
    await expect(page.getByRole('row', { name: /before/ })).toBeVisible();
    await agent.kill();
    await expect(page.getByText('Cannot reach the agent').first()).toBeVisible();
    await expect(page.getByRole('row', { name: /before/ })).toBeVisible();
    await agent.restart();
    await register(agent, instance('n', 'after', 'passing'));
    await expect(page.getByRole('row', { name: /after/ })).toBeVisible({ timeout: 30_000 });
    await expect(page.getByText('Cannot reach the agent')).toHaveCount(0);
});

/** Waits for a row to stop moving and returns its distance from the top of the viewport, in pixels. */
async function settledPosition(row: Locator): Promise<number> {
    let last = Number.NaN;
    await expect(async () => {
        const { y } = (await row.boundingBox()) ?? { y: Number.NaN };
        const isStill = y === last;
        last = y;
        expect(isStill).toBe(true);
    }).toPass();
    return last;
}

/** Simulates hiding or showing the tab. A headless browser reports every page as visible. */
async function show(page: Page, state: DocumentVisibilityState): Promise<void> {
    await page.evaluate((value) => {
        Object.defineProperty(document, 'visibilityState', { configurable: true, get: () => value });
        document.dispatchEvent(new Event('visibilitychange'));
    }, state);
}

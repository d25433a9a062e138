import type { Page } from '@playwright/test';
import { DEFAULT_DENY, ROOT } from '../data/access';
import { instance, register } from '../data/catalog';
import { checkAppearance } from '../support/appearance';
import { RESULTS } from '../support/directories';
import { expect, logIn, test } from '../support/test';

const banner = (page: Page) => page.getByRole('alert').filter({ hasText: 'last known state' });

test('without a leader, pages show the last known state and then recover', async ({ page, launch, watch }) => {
    test.slow();
    // Requests can fail before the probe has noticed the outage.
    watch.expect(/status of 50[03]/);
    const start = (node: string, ...flags: string[]) =>
        launch({ node, flags: ['-ui', ...flags], configuration: DEFAULT_DENY, token: ROOT });
    const first = await start('server-1', '-server', '-bootstrap-expect=2');
    const join = `-retry-join=${first.lanAddress}`;
    const second = await start('server-2', '-server', '-bootstrap-expect=2', join, '-retry-interval=200ms');
    const client = await start('client', join, '-retry-interval=200ms');
    await Promise.all([first, second, client].map((agent) => agent.ready()));
    await register(first, instance('web-1', 'checkout', 'passing'));
    await first.put('/v1/kv/shop/colour', 'dark blue');
    const raft = await first.get<{ Servers: { Node: string; Leader: boolean }[] }>('/v1/operator/raft/configuration');
    const isFirst = raft.Servers.some(({ Node, Leader }) => Leader && Node === 'server-1');
    const [leader, follower] = isFirst ? [first, second] : [second, first];
    // The follower learns only from a later message that the last write is committed.
    await expect(() => follower.get('/v1/kv/shop/colour?stale')).toPass();

    await logIn(page, ROOT);
    await page.goto(`${follower.url}/ui/dc1/overview`);
    const verdict = page.getByRole('region', { name: 'Verdict' });
    await expect(page.getByRole('list', { name: 'Recent changes' })).toContainText('shop/colour');
    await expect(banner(page)).toHaveCount(0);

    leader.setFrozen(true);
    await expect(banner(page)).toContainText('dc1 has no leader');
    await expect(verdict).toContainText(/There is no leader.*Last known state/);
    // Doctor may have run just before the follower gave up on the leader, and runs again after 10 s.
    const cause = page.getByRole('list', { name: 'Doctor’s findings' }).getByRole('listitem').first();
    await expect(cause).toContainText('quorum is lost', { timeout: 60_000 });
    await expect(cause).toBeInViewport();
    await checkAppearance(page, 'outage-overview');
    await page.setViewportSize({ width: 1280, height: 800 });

    const pages = [
        ['nodes', 'web-1'],
        ['kv/shop/?selected=shop/colour', 'dark blue'],
        ['timeline', 'shop/colour'],
        ['acls/tokens', 'Initial Management Token'],
    ] as const;
    const open = async (url: string, text: string) => {
        await page.goto(url);
        await expect(banner(page)).toBeVisible();
        // The client may first have to give up on the frozen server.
        await expect(page.getByRole('main')).toContainText(text, { timeout: 60_000 });
        await expect(page.getByText('Failed to load')).toHaveCount(0);
    };
    for (const [path, text] of pages) {
        await open(`${follower.url}/ui/dc1/${path}`, text);
    }
    await open(`${client.url}/ui/dc1/services`, 'checkout');
    await page.screenshot({ path: `${RESULTS}/pictures/outage-services.png` });

    leader.setFrozen(false);
    await expect(banner(page)).toHaveCount(0, { timeout: 60_000 });
    await expect(() => register(follower, instance('web-1', 'basket', 'passing'))).toPass();
    await expect(page.getByRole('row', { name: /basket/ })).toBeVisible();
});

test('many visible windows leave the browser enough connections', async ({ context, agent }) => {
    const pages: Page[] = [];
    for (let count = 0; count < 4; count += 1) {
        const page = await context.newPage();
        pages.push(page);
        await page.goto(`${agent.url}/ui/dc1/services`);
        await expect(page.getByRole('row', { name: /consul/ })).toBeVisible();
    }
    for (const page of pages) {
        // A probe that has to wait for a connection is abandoned before its response.
        await page.waitForResponse('**/v1/health/node/-*', { timeout: 20_000 });
        await expect(banner(page)).toHaveCount(0);
    }
    await register(agent, instance('new-1', 'aardvark', 'critical'));
    for (const page of pages) {
        await expect(page.getByRole('row', { name: /aardvark/ })).toContainText('Down');
    }
});

test('a failed request for a part of a page is reported and repeated', async ({ page, agent, watch }) => {
    watch.expect(/status of 500|ERR_CONNECTION_RESET/);
    const note = page.getByText('This page is incomplete');
    for (const endpoint of ['praetor/config-reports?*', 'praetor/backup?*', 'peerings', 'praetor/history?*']) {
        await page.route(`**/v1/${endpoint}`, (route) => route.fulfill({ status: 500, body: endpoint }));
        await page.goto(`${agent.url}/ui/dc1/overview`);
        await expect(note).toContainText(endpoint);
        await page.unrouteAll();
    }
    await expect(note).toHaveCount(0);

    await page.route('**/v1/coordinate/nodes*', (route) => route.abort('connectionreset'));
    await page.route('**/v1/status/leader*', (route) => route.fulfill({ status: 500, body: 'rpc error' }));
    await page.goto(`${agent.url}/ui/dc1/nodes/server-1/round-trip-time`);
    await expect(page.getByRole('alert')).toContainText('Cannot reach the agent');
    await checkAppearance(page, 'incomplete-page');
    await page.unrouteAll();
    await expect(page.getByRole('alert')).toHaveCount(0);
});

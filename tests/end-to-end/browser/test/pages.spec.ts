import type { Page } from '@playwright/test';
import { ROOT } from '../data/access';
import { checkAppearance } from '../support/appearance';
import { expect, logIn, test } from '../support/test';

/** A page's name, its path under /ui/dc1/, and text that appears once it has loaded. */
type PageCase = readonly [name: string, path: string, text: string | RegExp];

/**
 * Pages of a cluster with ACLs disabled. Each test opens several, because starting a browser dominates the run time.
 */
const OPEN: Readonly<Record<string, readonly PageCase[]>> = {
    services: [
        ['overview', 'overview', 'connection refused'],
        ['services', 'services', 'basket'],
        ['service', 'services/basket/instances', 'connection refused'],
        ['service-tags', 'services/basket/tags', 'blue'],
        ['service-topology', 'services/basket/topology', 'No upstreams'],
        ['instance', 'services/basket/instances/fra-3/basket-3/health-checks', 'connection refused'],
        ['instance-addresses', 'services/basket/instances/fra-3/basket-3/addresses', '10.0.1.13'],
        ['instance-metadata', 'services/basket/instances/fra-3/basket-3/metadata', 'team'],
    ],
    nodes: [
        ['nodes', 'nodes', 'fra-1'],
        ['node', 'nodes/fra-1/health-checks', 'SSH reachable'],
        ['node-instances', 'nodes/fra-1/service-instances', 'basket-1'],
        ['node-round-trips', 'nodes/server-1/round-trip-time', /round-trip/i],
        ['node-sessions', 'nodes/server-1/lock-sessions', /session/i],
        ['node-metadata', 'nodes/fra-1/metadata', 'rack'],
    ],
    keys: [
        ['keys', 'kv/', 'shop'],
        ['folder', 'kv/shop/basket/', 'colour'],
        ['value', 'kv/shop/basket/?selected=shop/basket/settings.json', 'currency'],
        ['key-edit', 'kv/shop/basket/settings.json/edit', 'currency'],
        ['key-create', 'kv/shop/create', /new key/i],
    ],
    others: [
        ['intentions', 'intentions', 'No intentions'],
        ['peers', 'peers', 'No peers'],
        ['access-off', 'acls/tokens', /ACLs are disabled/],
        ['settings', '../settings', /dark/i],
        ['no-such-page', 'nothing/here', 'Nothing exists at this URL'],
    ],
};

/** Pages that need ACLs. */
const ACL_PAGES: readonly PageCase[] = [
    ['tokens', 'acls/tokens', 'Dashboards'],
    ['token', 'acls/tokens/bbbbbbbb-0000-4000-8000-000000000001', 'shop-team'],
    ['token-create', 'acls/tokens/create', 'Expires after'],
    ['policies', 'acls/policies', 'catalog-read'],
    ['policy', 'acls/policies/00000000-0000-0000-0000-000000000001', 'global-management'],
    ['policy-create', 'acls/policies/create', 'Rules'],
    ['roles', 'acls/roles', 'shop-team'],
    ['role-create', 'acls/roles/create', 'Permissions'],
    ['auth-methods', 'acls/auth-methods', 'company'],
    ['auth-method', 'acls/auth-methods/company', 'Read access for everyone'],
    ['settings-with-login', '../settings', 'Log out'],
];

async function checkPages(page: Page, address: string, pages: readonly PageCase[]): Promise<void> {
    for (const [name, path, text] of pages) {
        await page.setViewportSize({ width: 1280, height: 800 });
        await page.goto(`${address}/ui/dc1/${path}`);
        const shown = page.getByRole('main').getByText(text).filter({ visible: true }).first();
        await expect.soft(shown, `${name} shows ${text}`).toBeVisible();
        await checkAppearance(page, name);
    }
}

for (const [area, pages] of Object.entries(OPEN)) {
    test(`pages in the ${area} group render correctly`, async ({ page, agent }) => {
        await checkPages(page, agent.url, pages);
    });
}

test('ACL pages render correctly', async ({ page, aclAgent }) => {
    await logIn(page, ROOT);
    await checkPages(page, aclAgent.url, ACL_PAGES);
});

test('the permission denied page renders correctly', async ({ page, aclAgent, watch }) => {
    watch.expect(/status of 403/);
    await checkPages(page, aclAgent.url, [['denied', 'acls/tokens', 'Log in']]);
});

import type { Page } from '@playwright/test';
import { DEFAULT_DENY, READER, ROOT } from '../data/access';
import { instance, register } from '../data/catalog';
import type { Agent } from '../support/Agent';
import { checkAppearance } from '../support/appearance';
import { expect, logIn, logInAtPrompt, test } from '../support/test';

/** A path under /ui/dc1/, and text that the page shows to a token that can read everything. */
type Route = readonly [path: string, text: string];

const INSTANCE = 'services/web/instances/n1/web-n1';
const UNKNOWN_ID = 'cccccccc-0000-4000-8000-000000000001';

/** Every route that shows the cluster's data, with objects that exist and objects that do not. */
const ROUTES: readonly Route[] = [
    ['overview', 'disk full'],
    ['timeline?filter=app/', 'app/size'],
    ['timeline?filter=absent', 'No records'],
    ['services', 'disk full'],
    ['services?filter=web&status=down', 'disk full'],
    ['services/web/instances', 'disk full'],
    ['services/web/tags', 'No tags'],
    ['services/web/history', 'web-n1'],
    ['services/web/policies', 'Protect threshold'],
    ['services/web/topology', 'No upstreams'],
    ['services/web/intentions', 'caller'],
    ['services/web/routing', 'No routing'],
    ['services/web/proxies', 'No proxies'],
    ['services/absent', 'Service not found'],
    ['services/absent/listeners', 'No listeners'],
    ['services/absent/upstreams', 'No linked services'],
    ['services/absent/services', 'No linked services'],
    [`${INSTANCE}/health-checks`, 'disk full'],
    [`${INSTANCE}/addresses`, 'No tagged addresses'],
    [`${INSTANCE}/metadata`, 'No metadata'],
    [`${INSTANCE}/upstreams`, 'no sidecar proxy'],
    [`${INSTANCE}/exposed-paths`, 'no sidecar proxy'],
    ['services/web/instances/n1/absent', 'no longer registered'],
    ['nodes', '10.0.0.1'],
    ['nodes/n1/health-checks', 'No health checks'],
    ['nodes/n1/service-instances', 'web-n1'],
    ['nodes/n1/round-trip-time', 'No round-trip times'],
    ['nodes/n1/lock-sessions', 'No sessions'],
    ['nodes/n1/metadata', 'No metadata'],
    ['nodes/n1/history', 'web-n1'],
    ['nodes/absent', 'Node not found'],
    ['kv/', 'app/'],
    ['kv/app/', 'enormous'],
    ['kv/app/?view=history', 'app/size'],
    ['kv/app/?selected=app/size', 'enormous'],
    ['kv/app/size/edit', 'enormous'],
    ['kv/absent/', 'No keys in this folder'],
    ['kv/app/?selected=app/absent', 'Key not found'],
    ['kv/app/absent/edit', 'Key not found'],
    ['intentions', 'caller'],
    ['intentions/caller/web', 'Per request'],
    ['intentions/absent/web', 'Intention not found'],
    ['intentions/check?source=caller&destination=web', 'Open intention'],
    ['intentions/proxies', 'No proxies'],
    ['gateways', 'No gateways'],
    ['peers', 'No peers'],
    ['peers/absent', 'Peer not found'],
    ['peers/absent/imported-services/web', 'No instances'],
    ['acls/tokens', 'Dashboards'],
    ['acls/tokens/bbbbbbbb-0000-4000-8000-000000000001', 'shop-team'],
    [`acls/tokens/${UNKNOWN_ID}`, 'This token does not exist'],
    ['acls/policies', 'catalog-read'],
    [`acls/policies/${UNKNOWN_ID}`, 'This policy does not exist'],
    ['acls/roles', 'shop-team'],
    [`acls/roles/${UNKNOWN_ID}`, 'This role does not exist'],
    ['acls/auth-methods', 'company'],
    ['acls/auth-methods/company', 'Read access for everyone'],
];

const CLAIMS_ABSENCE =
    /not found|no longer registered|does not exist|^No (?!.* visible with your permissions)|Nothing here yet|Failed to load/;

async function fill(agent: Agent): Promise<void> {
    await register(agent, instance('n1', 'web', 'critical', 'disk full'));
    await agent.put('/v1/kv/app/size', 'enormous');
    await agent.put('/v1/connect/intentions/exact?source=caller&destination=web', { Action: 'deny' });
}

/** Visits each route without reloading the UI, which would take several times as long. */
async function forEachRoute(page: Page, agent: Agent, check: (route: Route) => Promise<void>): Promise<void> {
    test.slow();
    const go = (path: string) =>
        page.evaluate((url) => {
            history.replaceState(null, '', url);
            dispatchEvent(new PopStateEvent('popstate'));
        }, `/ui/dc1/${path}`);
    await fill(agent);
    await page.goto(`${agent.url}/ui/dc1/nowhere`);
    for (const route of ROUTES) {
        await test.step(route[0], async () => {
            await go('nowhere');
            await expect(page.getByText('Nothing exists at this URL')).toBeVisible();
            await go(route[0]);
            await check(route);
        });
    }
}

async function expectPrompt(page: Page, name: string): Promise<void> {
    const main = page.getByRole('main');
    await expect(main.getByRole('button', { name }).first()).toBeVisible();
    await expect(main.locator('.loading')).toHaveCount(0);
    await expect(main.getByRole('heading', { name: CLAIMS_ABSENCE })).toHaveCount(0);
}

test.beforeEach(({ watch }) => watch.expect(/status of 40[34]/));

test('every page asks for a login, and then shows its content', async ({ page, aclAgent }) => {
    // The dialog has its own tests, and would double the time of this one.
    const setSession = (session: object | null) =>
        page.evaluate((text) => {
            sessionStorage.setItem('praetor-token', text);
            dispatchEvent(new Event('praetor:token'));
        }, JSON.stringify(session));
    await forEachRoute(page, aclAgent, async ([path, text]) => {
        await expectPrompt(page, 'Log in');
        await setSession({ secret: ROOT, accessor: '', name: 'Tester' });
        await expect(page.getByRole('main')).toContainText(text);
        expect(page.url()).toBe(`${aclAgent.url}/ui/dc1/${path}`);
        await setSession(null);
    });
});

test('every page asks for a new login once the token is gone', async ({ page, aclAgent }) => {
    const { AccessorID, SecretID } = JSON.parse(await aclAgent.put('/v1/acl/token', {}));
    await aclAgent.send('DELETE', `/v1/acl/token/${AccessorID}`);
    await logIn(page, SecretID, AccessorID);
    await forEachRoute(page, aclAgent, async () => {
        await expect(page.getByRole('main')).toContainText('Your token is no longer valid');
        await expectPrompt(page, 'Log in');
    });

    await page.goto(`${aclAgent.url}/ui/dc1/kv/app/create`);
    await page.getByLabel(/^Name/).fill('app/draft');
    await page.getByRole('button', { name: 'Create' }).click();
    await logInAtPrompt(page, ROOT, page.getByRole('status').filter({ hasText: 'no longer valid' }));
    await page.getByRole('button', { name: 'Create' }).click();
    await expect(page.getByRole('region', { name: 'Value of app/draft' })).toBeVisible();
});

test('no page tells a narrow token that hidden objects are absent', async ({ page, aclAgent }) => {
    const { SecretID } = JSON.parse(await aclAgent.put('/v1/acl/token', { Policies: [{ Name: 'shop-write' }] }));
    await logIn(page, SecretID);
    await forEachRoute(page, aclAgent, async ([path]) => {
        if (path.startsWith('timeline')) {
            await expect(page.getByRole('main')).toContainText('ACLs may hide some results from your token');
        } else {
            await expectPrompt(page, 'Use another token');
        }
    });

    await page.goto(`${aclAgent.url}/ui/dc1/kv/shop/`);
    await expect(page.getByRole('main')).toContainText('No keys in this folder');
    await page.goto(`${aclAgent.url}/ui/dc1/kv/app/`);
    await expect(page.getByRole('alert')).toContainText('key_prefix "app/"');
    await page.goto(`${aclAgent.url}/ui/dc1/${INSTANCE}`);
    await expect(page.getByRole('alert')).toContainText('service "web" { policy = "read" } node "n1"');
    await checkAppearance(page, 'narrow-token');
});

test('no page needs a login if the anonymous token may read', async ({ page, aclAgent }) => {
    await aclAgent.put('/v1/acl/token/00000000-0000-0000-0000-000000000002', {
        Policies: [{ Name: 'builtin/global-read-only' }],
    });
    await forEachRoute(page, aclAgent, async ([, text]) => {
        await expect(page.getByRole('main')).toContainText(text);
        await expect(page.getByRole('main')).not.toContainText('Log in to see');
    });
});

test('no page offers a login if ACLs are disabled', async ({ page, launch }) => {
    const agent = await launch({ node: 'server' });
    await agent.ready();
    await forEachRoute(page, agent, async ([path, text]) => {
        await expect(page.getByRole('main')).toContainText(path.startsWith('acls') ? 'ACLs are disabled' : text);
        await expect(page.getByRole('button', { name: /Log in|another token/ })).toHaveCount(0);
    });
});

test('a 403 from a blocked endpoint is not taken for an ACL denial', async ({ page, launch }) => {
    const blocked = 'http_config { block_endpoints = ["/v1/internal/acl/authorize", "/v1/peerings"] }';
    const agent = await launch({ node: 'server', configuration: `${DEFAULT_DENY}\n${blocked}`, token: ROOT });
    await agent.ready();
    await page.goto(`${agent.url}/ui/dc1/peers`);
    await expect(page.getByRole('alert')).toContainText(/Failed to load.*blocked/);
    await page.goto(`${agent.url}/ui/dc1/services/absent`);
    await logInAtPrompt(page, ROOT);
    await expect(page.getByRole('main')).toContainText('Service not found');
});

test('open tabs share a login and a logout', async ({ page, context, aclAgent }) => {
    await fill(aclAgent);
    const url = `${aclAgent.url}/ui/dc1/services/web/instances`;
    const open = async () => {
        const tab = await context.newPage();
        await tab.goto(url);
        return tab;
    };
    const earlier = await open();
    await page.goto(url);
    await logInAtPrompt(page, READER);
    await expect(earlier.getByRole('main')).toContainText('disk full');
    await earlier.goto(`${aclAgent.url}/v1/status/leader`);
    const later = await open();
    await expect(later.getByRole('main')).toContainText('disk full');
    expect(JSON.stringify(await context.storageState())).not.toContain(READER);

    await later.getByRole('button', { name: 'Dashboards' }).click();
    await later.getByRole('button', { name: 'Log out' }).click();
    await expectPrompt(page, 'Log in');
    // This tab was not showing the UI during the logout.
    await earlier.goto(url);
    await expectPrompt(earlier, 'Log in');
    await earlier.close();

    await logInAtPrompt(page, ROOT);
    await expect(later.getByRole('main')).toContainText('disk full');
    await page.goto(`${aclAgent.url}/ui/dc1/acls/tokens/bbbbbbbb-0000-4000-8000-000000000001`);
    await page.getByRole('button', { name: 'Use this token' }).click();
    await expect(page.getByRole('banner')).toContainText('Basket');
    await later.close();
    const last = await open();
    await expect(last.getByRole('banner')).toContainText('Initial Management Token');

    await Promise.all([page.close(), last.close()]);
    await expectPrompt(await open(), 'Log in');
});

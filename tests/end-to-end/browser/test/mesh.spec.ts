import type { Page } from '@playwright/test';
import { DEFAULT_DENY, ROOT } from '../data/access';
import type { Agent } from '../support/Agent';
import { checkAppearance, fitsInAllWidths } from '../support/appearance';
import { expect, logIn, test } from '../support/test';

const EXACT = '/v1/connect/intentions/exact?source=web&destination=api';

async function open(page: Page, agent: Agent, path: string): Promise<void> {
    await page.setViewportSize({ width: 1280, height: 800 });
    await page.goto(`${agent.url}/ui/dc1/${path}`);
}

const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

async function registerProxy(agent: Agent, service: string, port: number, upstreams: object[]): Promise<void> {
    await agent.put('/v1/agent/service/register', { Name: service, Port: port });
    await agent.put('/v1/agent/service/register', {
        Kind: 'connect-proxy',
        Name: `${service}-sidecar-proxy`,
        Port: port + 1,
        Proxy: { DestinationServiceName: service, DestinationServiceID: service, Upstreams: upstreams },
    });
}

test('intentions are created, searched, edited and deleted', async ({ page, launch }) => {
    const agent = await launch({ node: 'server' });
    await agent.ready();
    await agent.put('/v1/config', { Kind: 'service-defaults', Name: 'api', Protocol: 'http' });
    await agent.put('/v1/connect/intentions/exact?source=*&destination=*', { Action: 'deny' });

    await open(page, agent, 'intentions/create?source=*&destination=*');
    await click(page, 'Create intention');
    await expect(page.getByRole('alert')).toContainText('already exists');
    await page.getByLabel('Source').fill('web');
    await page.getByLabel('Destination').fill('api');
    await click(page, 'Create intention');
    await page.getByRole('searchbox', { name: /by name/ }).fill('action:allow');
    await expect(page.locator('.list-row')).toHaveCount(1);

    await page.getByRole('link', { name: 'web' }).click();
    await page.getByText('Per request').click();
    await click(page, 'Add permission');
    const second = page.getByRole('group', { name: 'Permission 2' });
    await second.getByLabel('Effect').selectOption('deny');
    await second.getByRole('textbox', { name: 'Path' }).fill('/admin');
    await second.getByLabel('POST').check();
    await second.getByRole('button', { name: 'Add header' }).click();
    await second.getByRole('textbox', { name: 'Header' }).fill('x-debug');
    await second.getByLabel('Comparison').selectOption('Present');
    await second.getByRole('button', { name: 'Move up' }).click();
    await checkAppearance(page, 'intention');
    await click(page, 'Save');
    await expect(page.locator('.list-row')).toHaveCount(2);
    await fitsInAllWidths(page, 'intention-list');
    const admin = { PathPrefix: '/admin', Methods: ['POST'], Header: [{ Name: 'x-debug', Present: true }] };
    expect(await agent.get(EXACT)).toMatchObject({
        Permissions: [
            { Action: 'deny', HTTP: admin },
            { Action: 'allow', HTTP: { PathPrefix: '/' } },
        ],
    });

    await open(page, agent, 'intentions/web/api');
    await click(page, 'Delete');
    await expect(page.getByRole('dialog')).toContainText('(deny) will apply instead');
    await click(page, 'Delete intention');
    await expect(page.locator('.list-row')).toHaveCount(1);
});

test('a service shows its topology, routing and proxies', async ({ page, launch }) => {
    const agent = await launch({ node: 'server' });
    await agent.ready();
    const chainRequests: string[] = [];
    page.on(
        'request',
        (request) => /discovery-chain|connect\/ca/.test(request.url()) && chainRequests.push(request.url()),
    );
    await agent.put('/v1/agent/service/register', { Name: 'plain' });
    for (const [path, text] of [
        ['services/plain/topology', 'No upstreams'],
        ['services/plain/routing', 'No routing'],
        ['intentions/check?source=plain&destination=plain', 'has no sidecar proxy'],
    ] as const) {
        await open(page, agent, path);
        await expect(page.getByText(text).first()).toBeVisible();
    }
    expect(chainRequests, 'these would initialize the CA').toEqual([]);

    await registerProxy(agent, 'web', 8000, [{ DestinationName: 'api', LocalBindPort: 9191 }]);
    await registerProxy(agent, 'api', 9000, []);
    await agent.put(EXACT, { Action: 'deny' });
    await agent.put('/v1/config', { Kind: 'proxy-defaults', Name: 'global', Config: { protocol: 'http' } });
    const Subsets = { v2: { Filter: 'Service.Meta.version == v2' } };
    await agent.put('/v1/config', { Kind: 'service-resolver', Name: 'api', Subsets });
    const Splits = [{ Weight: 90 }, { Weight: 10, ServiceSubset: 'v2' }];
    await agent.put('/v1/config', { Kind: 'service-splitter', Name: 'api', Splits });
    const Routes = [{ Match: { HTTP: { PathPrefix: '/beta' } }, Destination: { ServiceSubset: 'v2' } }];
    await agent.put('/v1/config', { Kind: 'service-router', Name: 'api', Routes });

    await open(page, agent, 'services/web/topology');
    await expect(page.getByRole('region', { name: 'Upstreams' })).toContainText(/api.*Deny/);

    await open(page, agent, 'services/api/routing');
    await expect(page.getByRole('list', { name: 'Routes' })).toContainText(/\/beta100%api \(v2\).*90%api10%api \(v2\)/);
    await fitsInAllWidths(page, 'routing');
    expect(chainRequests).not.toEqual([]);
    await open(page, agent, 'services/web/instances/server/web/upstreams');
    await expect(page.getByText('127.0.0.1:9191')).toBeVisible();
    await open(page, agent, 'intentions/check?source=web&destination=api');
    await expect(page.getByRole('region', { name: 'Intention' })).toContainText('Deny');
    await expect(page.getByRole('list', { name: 'Links' })).toContainText('intention create -replace web api');
    await fitsInAllWidths(page, 'check-connection');
    await open(page, agent, 'services/web/proxies');
    await expect(page.getByRole('list', { name: 'Proxies' })).toContainText(/^Disconnectedweb-sidecar-proxy/);
    await fitsInAllWidths(page, 'proxies');
});

test('a dead sidecar gives its service one state on every page', async ({ page, launch }) => {
    const agent = await launch({ node: 'server' });
    await agent.ready();
    const upstreams = (...names: string[]) =>
        names.map((DestinationName, index) => ({ DestinationName, LocalBindPort: 9100 + index }));
    await registerProxy(agent, 'api', 8000, upstreams('db', 'cache', 'search'));
    for (const name of ['db', 'cache', 'search']) {
        await registerProxy(agent, name, 8000, []);
    }
    for (const name of [
        'admin',
        'billing',
        'cart',
        'checkout',
        'fraud-detection-scoring-pipeline',
        'mail',
        'orders',
        'reports',
        'web',
    ]) {
        await registerProxy(agent, name, 8000, upstreams('api'));
    }
    await agent.put(EXACT, { Action: 'deny' });
    await agent.put('/v1/config', { Kind: 'service-defaults', Name: 'search', Protocol: 'http' });
    await agent.put('/v1/connect/intentions/exact?source=api&destination=search', {
        Permissions: [{ Action: 'allow', HTTP: { PathPrefix: '/query' } }],
    });
    await agent.put('/v1/agent/check/register', { Name: 'Listening', ServiceID: 'db-sidecar-proxy', TTL: '1h' });
    await agent.put('/v1/agent/check/fail/Listening?note=refused');
    const cause = 'Sidecar: Listening: refused';
    const rows = page.locator('.list-row');

    await open(page, agent, 'overview');
    await expect(page.getByRole('region', { name: 'Verdict' })).toContainText(
        /1 service is down.*1 down0 degraded14 services/,
    );
    await expect(page.getByRole('list', { name: 'Causes' })).toHaveText(new RegExp(`^Downdb0 of 1 passing.*${cause}$`));
    await expect(page.getByRole('img', { name: 'at worst: 1 critical, 0 warning' })).toBeVisible();
    await expect(page.getByRole('list', { name: 'Recent changes' })).toContainText(
        'service-defaults/search createdon server',
    );
    await expect(page.getByRole('list', { name: 'Servers' })).toContainText(/ · \d\S+\+\w+/);
    await open(page, agent, 'services');
    await expect(rows.first()).toHaveText(`dbDown0 of 1${cause}`);
    await rows.first().getByRole('link').click();
    await expect(page.locator('.page-head')).toContainText('dbDown');
    await expect(page.getByRole('link', { name: 'Topology' })).toBeVisible();
    await expect(rows).toContainText(cause);
    await open(page, agent, 'services/db/instances/server/db');
    await expect(page.getByRole('listitem').filter({ hasText: 'sidecar check' })).toContainText('Critical');
    await open(page, agent, 'nodes/server/service-instances');
    await expect(rows.first()).toHaveText(/^dbCritical/);
    await open(page, agent, 'services/consul');
    await expect(page.getByRole('navigation', { name: 'Tabs' }).getByRole('link')).toHaveText([
        /Instances/,
        /Tags/,
        'History',
        'Policies',
    ]);

    await open(page, agent, 'services/api/topology');
    const side = (name: string) => page.getByRole('region', { name }).getByRole('listitem');
    await expect(side('Upstreams')).toHaveText([
        'searchPassing1 of 1Per request',
        'cachePassing1 of 1Allow',
        'dbDown0 of 1Allow',
    ]);
    await expect(side('Downstreams').first()).toHaveText('webPassing1 of 1Deny');
    await checkAppearance(page, 'topology');
    await page.getByRole('button', { name: 'Show 2 more' }).click();
    await expect(side('Downstreams')).toHaveCount(9);
});

test('an intention is read-only without write permission', async ({ page, launch }) => {
    const agent = await launch({ node: 'server', configuration: DEFAULT_DENY, token: ROOT });
    await agent.ready();
    await agent.put(EXACT, { Action: 'allow' });
    const token = await agent.put('/v1/acl/token', { ServiceIdentities: [{ ServiceName: 'api' }] });
    await logIn(page, JSON.parse(token).SecretID);
    await open(page, agent, 'intentions/web/api');
    await expect(page.locator('form')).toContainText(/You do not have permission.*intentions = "write"/);
    await checkAppearance(page, 'missing-rule');
    await expect(page.getByLabel('Description')).toBeDisabled();
    for (const name of ['Save', 'Delete']) {
        await expect(page.getByRole('button', { name })).toHaveAccessibleDescription(/intention:write on “api”/);
    }
    await open(page, agent, 'intentions');
    await expect(page.getByRole('button', { name: 'New intention' })).toBeDisabled();
});

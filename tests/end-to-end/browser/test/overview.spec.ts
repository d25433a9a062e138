import { spawnSync } from 'node:child_process';
import type { Page } from '@playwright/test';
import { READER, ROOT } from '../data/access';
import { instance, register } from '../data/catalog';
import { fillIncident } from '../data/incident';
import { checkAppearance, fitsInAllWidths } from '../support/appearance';
import { EXECUTABLE } from '../support/executable';
import { expect, logIn, test } from '../support/test';

const verdict = (page: Page) => page.getByRole('region', { name: 'Verdict' });

test('an incident among 200 services is summed up and explained', async ({ page, launch }) => {
    // Dev mode would sync every change of a check's output at once.
    const agent = await launch({ node: 'server-1', configuration: 'check_update_interval = "5m"' });
    await agent.ready();
    const stop = await fillIncident(agent);
    try {
        await page.goto(`${agent.url}/ui/`);
        await expect(page).toHaveURL(/\/dc1\/overview$/);
        await expect(verdict(page).getByRole('heading')).toHaveText('2 services are down');
        await expect(verdict(page)).toContainText('24 services are degraded');
        const causes = page.getByRole('list', { name: 'Causes' }).getByRole('listitem');
        await expect(causes).toHaveText([
            /Down.*orders-api.*503 Service Unavailable.*too many connections/,
            /Down.*payments-api.*connection refused/i,
            /app-104.*24 services.*100% full.*and 21 more/,
        ]);
        await expect(page.getByRole('list', { name: 'Servers' })).toBeInViewport();
        await checkAppearance(page, 'incident-overview');

        // The viewport is now a phone's.
        const error = page.getByText(/^connection refused/i);
        await expect(error).toBeInViewport({ ratio: 1 });

        await verdict(page).getByRole('link', { name: '2 down' }).click();
        await expect(page.getByRole('row', { name: /Down/ })).toHaveCount(2);
        await expect(page.getByRole('row', { name: /Degraded/ })).toHaveCount(0);
        await page.getByRole('combobox', { name: 'Health' }).selectOption('Any health');
        await expect(page.getByRole('row', { name: /Degraded/ }).first()).toContainText(/2 of 3.*app-104: Disk space/);
        await checkAppearance(page, 'incident-services');

        await page.getByRole('link', { name: 'payments-api' }).click();
        await expect(page.getByText('payments-api.service.dc1.consul')).toBeVisible();
        await expect(error.filter({ visible: true })).toBeInViewport({ ratio: 1 });
        await fitsInAllWidths(page, 'incident-service');

        await page.goto(`${agent.url}/ui/dc1/services/orders-api/instances/server-1/orders-api`);
        const output = page.getByRole('group', { name: /Output of Service/ });
        await expect.poll(() => output.textContent()).toContain('Output:\n{\n  "status": "DOWN",\n');
        await fitsInAllWidths(page, 'incident-instance');
    } finally {
        stop();
    }
});

test('the overview gives no all-clear that the token cannot back up', async ({ page, aclAgent }) => {
    const open = async (rules: string) => {
        const Name = `partial-${crypto.randomUUID()}`;
        await aclAgent.put('/v1/acl/policy', { Name, Rules: rules });
        const { SecretID } = JSON.parse(await aclAgent.put('/v1/acl/token', { Policies: [{ Name }] }));
        await logIn(page, SecretID);
        await page.reload();
    };
    const title = verdict(page).getByRole('heading');
    const services = 'service_prefix "" { policy = "read" }\n';
    const nodes = 'node_prefix "" { policy = "read" }\n';
    await register(aclAgent, instance('vault-1', 'vault', 'critical', 'sealed'));

    await page.goto(`${aclAgent.url}/ui/dc1/overview`);
    await expect(title).toHaveText('No instances are visible with your permissions');
    await expect(verdict(page).getByRole('button', { name: 'Log in' })).toBeVisible();
    await checkAppearance(page, 'overview-logged-out');

    await open(services);
    await expect(verdict(page).getByRole('button', { name: 'Use another token' })).toBeVisible();
    await expect(title).toHaveText('No instances are visible with your permissions');
    await expect(verdict(page).locator('code')).toHaveText(['node_prefix ""', 'operator']);
    await open(nodes);
    await expect(verdict(page).locator('code')).toHaveText(['service_prefix ""', 'operator']);
    await expect(title).toHaveText('No instances are visible with your permissions');
    await open(`${services}${nodes}service "vault" { policy = "deny" }`);
    await expect(verdict(page)).toContainText(/Warning.*All visible checks are passing.*ACLs may hide more/);
    await expect(page.getByRole('img', { name: 'at worst: 0 critical' })).toBeVisible();
    await expect(page.getByText('Includes only the checks that you can read')).toBeVisible();
    await page.getByRole('link', { name: 'Services', exact: true }).click();
    await expect(page.getByRole('note')).toContainText('Your token cannot read some services');

    await logIn(page, READER);
    await page.goto(`${aclAgent.url}/ui/dc1/overview`);
    await expect(title).toHaveText('1 service is down');
    await expect(page.getByRole('list', { name: 'Servers' })).toContainText('server-1');
    await register(aclAgent, instance('vault-1', 'vault', 'passing'));
    await expect(verdict(page)).toContainText(/Passing.*All visible checks are passing.*ACLs hide the health of/);
    await checkAppearance(page, 'overview-passing');
});

test('the overview works without history', async ({ page, launch }) => {
    const agent = await launch({ node: 'server-1', configuration: 'history { enabled = false }' });
    await agent.ready();
    await page.goto(`${agent.url}/ui/dc1/overview`);
    await expect(page.getByRole('region', { name: 'Health over time' })).toContainText('history is disabled');
    await expect(verdict(page)).toContainText('All checks are passing');
});

test('a failed request withdraws the all-clear', async ({ page, aclAgent, watch }) => {
    watch.expect(/status of 500/);
    await logIn(page, ROOT);
    await page.goto(`${aclAgent.url}/ui/dc1/overview`);
    await expect(verdict(page)).toContainText('All checks are passing');
    await page.route('**/v1/health/state/any*', (route) => route.fulfill({ status: 500, body: 'No cluster leader' }));
    await register(aclAgent, instance('wake-1', 'wake', 'passing', crypto.randomUUID()));
    await register(aclAgent, instance('wake-1', 'wake', 'warning'));
    await register(aclAgent, instance('wake-1', 'wake', 'passing'));
    await expect(verdict(page)).toContainText('Health is unknown');
    await expect(page.getByRole('alert')).toContainText('No cluster leader');
    await page.unrouteAll();
    await expect(verdict(page)).toContainText('All checks are passing');
});

test('a server stays on the overview after autopilot has removed it', async ({ page, launch }) => {
    const configuration = 'gossip_lan { probe_interval = "300ms", probe_timeout = "200ms" }';
    const first = await launch({ node: 'server-1', flags: ['-server', '-bootstrap', '-ui'], configuration });
    await first.ready();
    // A read replica gets no time to restart.
    const second = await launch({
        node: 'server-2',
        flags: ['-server', `-retry-join=${first.lanAddress}`],
        configuration: `${configuration}\nread_replica = true`,
    });
    await page.goto(`${first.url}/ui/dc1/overview`);
    const servers = page.getByRole('list', { name: 'Servers' });
    await expect(servers).toContainText(/Passingserver-2read replica/, { timeout: 60_000 });

    await second.kill();
    await expect(verdict(page).getByRole('status')).toHaveText('Warning1 server is missing', { timeout: 60_000 });
    await expect(servers).toContainText('Criticalserver-2missing');
    const cause = page.getByRole('list', { name: 'Doctor’s findings' }).getByRole('listitem').first();
    await expect(cause).toContainText('force-leave -prune server-2');
    await expect(cause).toBeInViewport();
    await checkAppearance(page, 'overview-missing-server');

    await first.put('/v1/agent/force-leave/server-2');
    await expect(verdict(page)).toContainText('All checks are passing');
});

test('the link of the demo logs in once, and leaves other tokens alone', async ({ page, aclAgent, watch }) => {
    watch.expect(/status of 403 .*token\/self/);
    const create = async (Description: string): Promise<string> =>
        JSON.parse(await aclAgent.put('/v1/acl/token', { Description, Policies: [{ Name: 'global-management' }] }))
            .SecretID;
    const self = (secret: string) => aclAgent.send('GET', '/v1/acl/token/self', undefined, secret);
    const open = async (secret: string) => {
        await page.goto('about:blank');
        await page.goto(`${aclAgent.url}/ui/#demo=${secret}`);
        await expect(page).toHaveURL(/\/dc1\/overview$/);
    };
    const [link, other] = [await create('demo login link'), await create('administrator')];
    const exposed: string[] = [];
    page.on('request', (request) => exposed.push(request.url(), request.headers().referer ?? ''));

    await open(other);
    await expect(page.getByText('The demo’s link works only once')).toBeVisible();
    await expect(verdict(page)).toContainText('You are not logged in');
    await self(other);

    for (let visit = 0; visit < 2; visit += 1) {
        await open(link);
        await expect(verdict(page)).toHaveText(/^PassingAll checks are passing/);
        await expect(page.getByRole('list', { name: 'Recent changes' })).toContainText('demo user');
        await expect(self(link)).rejects.toThrow('ACL not found');
    }
    expect(exposed.join()).not.toContain(link);
});

test('the overview and status list every cause, and blame no healthy node', async ({ page, launch }) => {
    const agent = await launch({ node: 'server-1' });
    await agent.ready();
    await register(agent, instance('n1', 'cart', 'critical', 'certificate expired'));
    await register(agent, instance('n1', 'mail', 'critical', 'queue is full'));
    await register(agent, instance('n1', 'shop', 'critical', 'no database'));
    const causes = page.getByRole('list', { name: 'Causes' }).getByRole('listitem');
    await page.goto(`${agent.url}/ui/dc1/overview`);
    await expect(causes).toHaveText([/cart.*certificate expired/, /shop.*no database/, /mail.*queue is full/]);
    const since = causes.filter({ hasText: 'no database' }).locator('time');
    const began = (await since.getAttribute('datetime')) ?? '';

    await register(agent, instance('a1', 'shop', 'critical', 'out of memory'));
    await register(agent, instance('a2', 'shop', 'critical', 'no database'));
    await expect(causes.filter({ hasText: /shop0 of 3/ })).toHaveText([/no database/, /out of memory/]);
    await expect(causes.filter({ hasText: 'out of memory' }).locator('time')).toBeVisible();
    await expect(since).toHaveAttribute('datetime', began);
    await checkAppearance(page, 'overview-causes');

    const { stdout } = spawnSync(EXECUTABLE, ['status', `-http-addr=${agent.url}`], { encoding: 'utf8' });
    expect(stdout.split('\n').filter((line) => line.startsWith('shop '))).toEqual([
        expect.stringContaining('out of memory'),
        expect.stringContaining('no database'),
    ]);
});

test('a dead server shows no last contact', async ({ page, launch }) => {
    const start = (node: string, ...flags: string[]) => launch({ node, flags: ['-server', '-ui', ...flags] });
    const first = await start('server-1', '-bootstrap');
    await first.ready();
    await first.put('/v1/operator/autopilot/configuration', {
        ...(await first.get<object>('/v1/operator/autopilot/configuration')),
        CleanupDeadServers: false,
    });
    const second = await start('server-2', `-retry-join=${first.lanAddress}`, '-hcl=read_replica = true');
    await page.goto(`${first.url}/ui/dc1/overview`);
    const row = page.getByRole('list', { name: 'Servers' }).getByRole('listitem').filter({ hasText: 'server-2' });
    await expect(row).toContainText(/Passing.*last\scontact/, { timeout: 60_000 });
    await second.kill();
    await expect(row).toContainText('unhealthy', { timeout: 60_000 });
    await expect(row).not.toContainText('contact');
});

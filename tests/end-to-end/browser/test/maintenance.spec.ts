import type { Page } from '@playwright/test';
import { DEFAULT_DENY, ROOT } from '../data/access';
import { instance, register } from '../data/catalog';
import { checkAppearance } from '../support/appearance';
import { paste } from '../support/shell';
import { expect, logIn, logInAtPrompt, test } from '../support/test';

const records = (page: Page) => page.getByRole('list', { name: /^History of/ }).getByRole('listitem');

async function openDialog(page: Page, action: string, reason?: string) {
    await page.getByRole('button', { name: action }).click();
    const dialog = page.getByRole('dialog');
    if (reason !== undefined) {
        await dialog.getByLabel('Reason').fill(reason);
    }
    return dialog;
}

for (const servers of ['current', 'older']) {
    test(`maintenance is switched for the local agent and external nodes, with ${servers} servers`, async ({
        page,
        agent,
        watch,
    }) => {
        if (servers === 'older') {
            watch.expect(/status of 501/);
            await page.route('**/v1/praetor/maintenance*', (route) => route.fulfill({ status: 501 }));
        }
        await agent.put('/v1/agent/service/register', { Name: 'local' });
        await register(agent, instance('outside', 'external', 'passing'));
        for (const [service, path] of [
            ['local', 'services/local/instances/server-1/local'],
            ['external', 'services/external/instances/outside/external-outside'],
            ['external', 'nodes/outside'],
        ]) {
            const discoverable = () => agent.get(`/v1/health/service/${service}?passing`);
            await page.goto(`${agent.url}/ui/dc1/${path}`);
            await (await openDialog(page, 'Start maintenance', 'new disk'))
                .getByRole('button', { name: 'Start maintenance' })
                .click();
            await expect(page.getByText('new disk')).toBeVisible();
            expect(await discoverable()).toHaveLength(0);
            await (await openDialog(page, 'End maintenance')).getByRole('button', { name: 'End maintenance' }).click();
            await expect(page.getByText('new disk')).toHaveCount(0);
            expect(await discoverable()).toHaveLength(1);
        }
    });
}

test("from a link, an operator logs in, finds the cause, and drains another agent's instance", async ({
    page,
    launch,
    watch,
}) => {
    const server = await launch({ node: 'server', configuration: DEFAULT_DENY, token: ROOT });
    await server.ready();
    const client = await launch({
        node: 'client',
        configuration: DEFAULT_DENY,
        token: ROOT,
        flags: [`-retry-join=${server.lanAddress}`],
    });
    await client.ready();
    const Check = {
        CheckID: 'ready',
        Name: 'Readiness probe of the payments gateway on its management port',
        TTL: '1h',
        Status: 'passing',
    };
    const report = (Status: string, Output = '') => client.put('/v1/agent/check/update/ready', { Status, Output });
    const discoverable = () => server.get('/v1/health/service/payments?passing');
    const confirm = (name: string) => page.getByRole('dialog').getByRole('button', { name, exact: true }).click();
    const picture = async (name: string) => {
        await checkAppearance(page, `drain-${name}`);
        await page.setViewportSize({ width: 1280, height: 800 });
    };
    const alert = page.getByRole('dialog').getByRole('alert');
    await server.put('/v1/agent/service/register', { Name: 'payments', ID: 'payments 1', Port: 8080 });
    await client.put('/v1/agent/service/register', { Name: 'payments', ID: 'payments 2', Port: 8081, Check });
    await server.put('/v1/kv/config/payments-gateway/application.yml', 'database: db-9');
    await report('critical', '503 Service Unavailable');
    const token = await server.put('/v1/acl/token', { Description: 'Ada', Policies: [{ Name: 'global-management' }] });

    await test.step('log in and find the cause', async () => {
        const link = `${server.url}/ui/dc1/services/payments/instances?filter=pay`;
        await page.goto(link);
        await expect(page.getByRole('heading', { name: 'Log in to see this page' })).toBeVisible();
        await picture('1-link');
        await logInAtPrompt(page, JSON.parse(token).SecretID);
        await expect(page.getByRole('row', { name: /payments 2/ })).toContainText('503 Service Unavailable');
        await expect(page).toHaveURL(link);
        await picture('2-cause');
    });

    await test.step('the last passing instance has a warning, and so does its node', async () => {
        for (const path of ['services/payments/instances/server/payments%201', 'nodes/server']) {
            await page.goto(`${server.url}/ui/dc1/${path}`);
            const dialog = await openDialog(page, 'Start maintenance');
            await expect(alert).toHaveText(/^This leaves no passing instance of (consul, )?payments\.$/);
            await expect(dialog.getByRole('button', { name: 'Start maintenance anyway' })).toBeEnabled();
        }
        await picture('3-last-passing');
    });

    await test.step('drain the failing instance and bring it back', async () => {
        await page.goto(`${server.url}/ui/dc1/services/payments/instances`);
        await page.getByRole('link', { name: 'payments 2' }).click();
        await openDialog(page, 'Start maintenance', 'wrong database');
        await confirm('Start maintenance');
        await expect(page.getByText('Started maintenance for payments 2.')).toBeVisible();
        await expect(page.getByText('wrong database')).toBeVisible();
        await expect(page.getByRole('heading', { name: 'payments 2 drained by Ada' })).toBeVisible();
        expect(await client.get('/v1/agent/checks')).toHaveProperty(['_service_maintenance:payments 2']);
        await picture('4-drained');
        await report('passing', '200 OK');
        await expect(page.getByRole('main')).toContainText('200 OK');
        expect(await discoverable()).toHaveLength(1);
        await openDialog(page, 'End maintenance');
        await confirm('End maintenance');
        await expect(page.getByText('Ended maintenance for payments 2.')).toBeVisible();
        expect(await discoverable()).toHaveLength(2);

        await page.getByRole('link', { name: 'History' }).click();
        await expect(records(page).filter({ hasText: 'Maintenance' })).toHaveText([
            /payments 2 on client taken out of maintenance by Ada/,
            /payments 2 on client drained by Ada: wrong database/,
        ]);

        await page.goto(`${server.url}/ui/dc1/timeline?filter=payments`);
        await expect(page.getByRole('main')).toContainText('config/payments-gateway/application.yml');
        await expect(
            page
                .getByRole('listitem')
                .filter({ hasText: /maintenance/i })
                .first(),
        ).toContainText('Ada');
        await picture('5-timeline');
    });

    await test.step('drain its node and bring it back', async () => {
        await page.goto(`${server.url}/ui/dc1/nodes/client`);
        for (const [action, instances] of [
            ['Start maintenance', 1],
            ['End maintenance', 2],
        ] as const) {
            await openDialog(page, action);
            await confirm(action);
            await expect(page.getByRole('dialog')).toHaveCount(0);
            expect(await discoverable()).toHaveLength(instances);
        }
    });

    await test.step('if the servers cannot reach the agent, the dialog gives the reason and a command that works', async () => {
        watch.expect(/status of 409/);
        const body = 'The agent on client is too old.';
        await page.route('**/v1/praetor/maintenance*', (route) => route.fulfill({ status: 409, body }));
        await page.goto(`${server.url}/ui/dc1/services/payments/instances/client/payments%202`);
        const dialog = await openDialog(page, 'Start maintenance', "Ada's $HOME test");
        await confirm('Start maintenance');
        await expect(alert).toHaveText(body);
        await expect(dialog).toContainText('run this command on node client in dc1');
        await expect(dialog).not.toContainText('-token');
        await picture('6-refused');
        await paste(dialog.locator('code'), client);
        await confirm('Cancel');
        await expect(page.getByText("Ada's $HOME test")).toBeVisible();

        await paste(page.locator('.sentence code'), client);
        await expect(page.getByRole('button', { name: 'Start maintenance' })).toBeVisible();
    });
});

test('an instance is drained from its row, and every view names each author', async ({ page, launch }) => {
    const agent = await launch({ node: 'server', configuration: DEFAULT_DENY, token: ROOT });
    await agent.ready();
    const secretOf = async (Description: string) =>
        JSON.parse(await agent.put('/v1/acl/token', { Description, Policies: [{ Name: 'global-management' }] }))
            .SecretID;
    const [ada, ben] = [await secretOf('Ada'), await secretOf('Ben')];
    for (const ID of ['web-1', 'web-2', 'web-3']) {
        await agent.put('/v1/agent/service/register', {
            Name: 'web',
            ID,
            Port: 8080,
            Check: { TTL: '1h', Status: 'passing' },
        });
    }
    const row = page.getByRole('row', { name: /web-1/ });
    const confirm = (name: string) => page.getByRole('dialog').getByRole('button', { name, exact: true }).click();
    const picture = async (name: string) => {
        await checkAppearance(page, `drain-${name}`);
        await page.setViewportSize({ width: 1280, height: 800 });
    };
    await logIn(page, ada);

    await page.goto(`${agent.url}/ui/dc1/services/web/instances`);
    await row.getByRole('button', { name: 'Drain' }).click();
    await page
        .getByRole('dialog', { name: 'Start maintenance for web-1' })
        .getByLabel('Reason')
        .fill('<b>bad</b> disk');
    await confirm('Start maintenance');
    await expect(row).toContainText('In maintenance mode: <b>bad</b> disk');
    await picture('rows');

    await agent.send('PUT', '/v1/agent/service/maintenance/web-2?enable=true', undefined, ben);
    await agent.send('PUT', '/v1/agent/maintenance?enable=true&reason=kernel', undefined, ben);
    await agent.put('/v1/agent/check/fail/service:web-3', undefined);
    await page.goto(`${agent.url}/ui/dc1/nodes/server`);
    await expect(page.getByRole('heading', { name: 'Node server drained by Ben' })).toBeVisible();
    await page.getByRole('link', { name: /^Instances/ }).click();
    await expect(page.getByRole('row', { name: /consul/ }).getByRole('button', { name: 'Drain' })).toHaveCount(0);
    await row.getByRole('button', { name: 'End drain' }).click();
    await confirm('End maintenance');
    await expect(page.getByRole('dialog').getByRole('alert')).toContainText('the instance stays out of discovery');
    await confirm('Done');

    const changes = [
        /web-1 on server taken out of maintenance by Ada/,
        /server drained by Ben: kernel/,
        /web-2 on server drained by Ben/,
        /web-1 on server drained by Ada: <b>bad<\/b> disk/,
    ];
    const drains = records(page).filter({ hasText: 'Maintenance' });
    for (const path of ['nodes/server/history', 'timeline?kind=changes', 'timeline']) {
        await page.goto(`${agent.url}/ui/dc1/${path}`);
        await expect(drains).toHaveText(changes);
    }
    await expect(records(page).nth(1)).toHaveText(/web instance web-3 check .* Passing → Critical/);
    await picture('timeline');
    await drains.first().getByRole('link', { name: 'web-1' }).click();
    await expect(drains).toHaveText(changes.toSpliced(2, 1));
    await page.goto(`${agent.url}/ui/dc1/overview`);
    await expect(page.getByRole('list', { name: 'Recent changes' }).getByRole('listitem')).toContainText(changes);
});

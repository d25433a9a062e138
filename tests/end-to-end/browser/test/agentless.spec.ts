import { checkAppearance, fitsInAllWidths } from '../support/appearance';
import { expect, test } from '../support/test';

test('cluster-owned instances show their lease and follow the policies set on the service page', async ({
    page,
    launch,
    watch,
}) => {
    const agent = await launch({ node: 'server-1', configuration: 'agentless { agent_api = true }' });
    await agent.ready();
    for (const ID of ['api-1', 'api-2']) {
        const Check = { TTL: '1h', Status: 'passing', DeregisterCriticalServiceAfter: '30m' };
        await agent.put('/v1/agent/service/register', { ID, Name: 'api', Address: '10.0.0.7', Port: 8080, Check });
    }
    const entry = { Kind: 'service-defaults', Name: 'api', Protocol: 'http', Meta: { team: 'shop' } };
    await agent.put('/v1/config', entry);
    const stored = () => agent.get<typeof entry>('/v1/config/service-defaults/api');
    const badge = (name: string) => page.getByText(name, { exact: true });
    const open = async (path: string) => {
        await page.setViewportSize({ width: 1280, height: 800 });
        await page.goto(`${agent.url}/ui/dc1/${path}`);
    };
    const save = page.getByRole('button', { name: 'Save' });

    await open('services/api/policies');
    watch.expect(/status of [45]00.*\/v1\/config\?/);
    await page.getByLabel('Flap window').fill('1s');
    await save.click();
    await expect(page.getByRole('alert')).toContainText('praetor-flap-window');
    await page.getByLabel('Flap window').fill('1h');
    await page.getByLabel('Protect threshold').fill('0.75');

    // Another write arrives between the page's read and its own write.
    await page.route(
        /\/v1\/config\?/,
        async (route) => {
            await agent.put('/v1/config', { ...entry, Protocol: 'grpc' });
            await route.continue();
        },
        { times: 1 },
    );
    await save.click();
    await expect(page.getByRole('alert')).toContainText('nothing was saved');
    await expect(page.getByText('while you were editing')).toBeVisible();
    await save.click();
    await page.getByRole('button', { name: 'Overwrite' }).click();
    await expect(badge('Saved.')).toBeVisible();
    expect(await stored()).toMatchObject({
        Protocol: 'grpc',
        Meta: { team: 'shop', 'praetor-flap-window': '1h', 'praetor-protect-threshold': '0.75' },
    });

    for (const report of ['fail', 'pass', 'fail', 'pass', 'fail']) {
        await agent.put(`/v1/agent/check/${report}/service:api-1`);
    }
    await expect(badge('Protected')).toBeVisible();
    await expect(badge('Flapping')).toBeVisible();
    await checkAppearance(page, 'service-policies');

    await open('services/api');
    await expect(badge('Cluster-owned')).toHaveCount(2);
    await expect(page.getByRole('row').filter({ has: badge('Flapping') })).toContainText('api-1');
    await fitsInAllWidths(page, 'agentless-service');

    await open('services/api/instances/agentless/api-1');
    await expect(page.getByText(/Expires in (2\d|30) min/)).toBeVisible();
    await fitsInAllWidths(page, 'agentless-instance');

    await open('services/api/instances/agentless/api-2');
    await expect(page.getByText('starts when a check fails')).toBeVisible();
    for (const name of ['Start maintenance', 'End maintenance']) {
        await page.getByRole('button', { name }).click();
        await page.getByRole('dialog').getByRole('button', { name }).click();
        await expect(page.getByRole('button', { name })).toHaveCount(0);
    }

    await open('nodes/agentless');
    await expect(page.getByRole('link', { name: 'api-2' })).toBeVisible();
    await expect(page.getByRole('button', { name: 'Remove' })).toHaveCount(0);
    await fitsInAllWidths(page, 'agentless-node');

    await open('services/api/policies');
    await expect(badge('Protected')).toBeVisible();
    await page.getByLabel('Protect threshold').clear();
    await save.click();
    await expect(badge('Protected')).toHaveCount(0);
    expect((await stored()).Meta).toEqual({ team: 'shop', 'praetor-flap-window': '1h' });
});

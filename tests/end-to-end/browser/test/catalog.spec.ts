import { instance, register } from '../data/catalog';
import { checkAppearance } from '../support/appearance';
import { expect, test } from '../support/test';

test('services can be filtered and sorted, and the URL keeps the view', async ({ page, agent }) => {
    await page.goto(`${agent.url}/ui/dc1/services`);
    await page.getByRole('searchbox').fill('tag:primary');
    await expect(page.getByRole('row')).toHaveCount(3);
    await page.getByRole('searchbox').fill('meta.team:shop');
    await expect(page.getByRole('row', { name: /pictures/ })).toBeVisible();
    await expect(page.getByRole('row', { name: /payments/ })).toHaveCount(0);
    await page.getByRole('combobox', { name: 'Health' }).selectOption('Critical');
    await expect(page.getByRole('row', { name: /pictures/ })).toHaveCount(0);
    await page.reload();
    await expect(page.getByRole('row', { name: /basket/ })).toContainText('2 of 3');
    await expect(page.getByRole('searchbox')).toHaveValue('meta.team:shop');
});

test('a bookmark from the Consul UI works', async ({ page, agent }) => {
    await page.goto(`${agent.url}/ui/dc1/services?status=critical,warning&sort=Name%3Adesc&searchproperty=Name,Tags`);
    await expect(page.getByRole('columnheader', { name: /Service/ })).toHaveAttribute('aria-sort', 'descending');
    await expect(page.getByRole('row', { name: /orders/ })).toBeVisible();
    await expect(page.getByRole('row', { name: /payments/ })).toHaveCount(0);
});

test('an instance is removed after confirmation', async ({ page, agent }) => {
    await register(agent, instance('old-1', 'removed', 'critical', 'gone'));
    await page.goto(`${agent.url}/ui/dc1/services/removed/instances`);
    await page.getByRole('link', { name: /removed-old-1/ }).click();
    await page.getByRole('button', { name: 'Remove' }).click();
    await expect(page.getByRole('dialog')).toContainText('Clients will no longer discover');
    await page.getByRole('button', { name: 'Remove instance' }).click();
    await expect(page.getByText('Removed removed-old-1.')).toBeVisible();
    expect(await agent.get('/v1/catalog/service/removed')).toEqual([]);
});

test('a session is destroyed after confirmation', async ({ page, agent }) => {
    await agent.put('/v1/session/create', { Name: 'nightly run' });
    await page.goto(`${agent.url}/ui/dc1/nodes/server-1/lock-sessions`);
    await page.getByRole('button', { name: 'Destroy session nightly run' }).click();
    await page.getByRole('button', { name: 'Destroy session', exact: true }).click();
    await expect(page.getByText('nightly run')).toHaveCount(0);
});

test('the overview shows three servers, the leader and the failure tolerance', async ({ page, launch }) => {
    test.slow();
    const flags = ['-server', '-ui', '-bootstrap-expect=3'];
    const first = await launch({ node: 's-1', flags });
    await launch({ node: 's-2', flags: [...flags, `-retry-join=${first.lanAddress}`] });
    await launch({ node: 's-3', flags: [...flags, `-retry-join=${first.lanAddress}`] });
    await first.ready();
    await page.goto(`${first.url}/ui/dc1/overview`);
    const servers = page.getByRole('list', { name: 'Servers' });
    for (const name of ['s-1', 's-2', 's-3']) {
        await expect(servers.getByRole('listitem').filter({ hasText: name })).toContainText('Passing');
    }
    await expect(servers.getByText('leader')).toHaveCount(1);
    await expect(servers.getByText(/can tolerate one server failure/i)).toBeVisible();
    await checkAppearance(page, 'overview-three-servers');
});

test('an instance on a drained node is in maintenance, and a server cannot be removed', async ({ page, launch }) => {
    const agent = await launch({ node: 'server-1' });
    await agent.ready();
    await agent.put('/v1/agent/service/register', { Name: 'web' });
    await agent.put('/v1/agent/maintenance?enable=true');
    for (const path of ['services/web', 'nodes/server-1/service-instances']) {
        await page.goto(`${agent.url}/ui/dc1/${path}`);
        const row = page.getByRole('row', { name: /^web/ });
        await expect(row).toContainText(/Maintenance\s*for/);
        await expect(row).not.toContainText('Passing');
    }
    await checkAppearance(page, 'drained-node-instances');

    await page.goto(`${agent.url}/ui/dc1/services/consul/instances/server-1/consul`);
    await expect(page.getByRole('link', { name: /Health checks/ })).toBeVisible();
    await expect(page.getByRole('button', { name: 'Remove' })).toHaveCount(0);
});

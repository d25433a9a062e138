import type { Page } from '@playwright/test';
import { instance, register } from '../data/catalog';
import { checkAppearance } from '../support/appearance';
import { paste } from '../support/shell';
import { expect, test } from '../support/test';

async function openDialog(page: Page, action: string, reason?: string) {
    await page.getByRole('button', { name: action }).click();
    const dialog = page.getByRole('dialog');
    if (reason !== undefined) {
        await dialog.getByLabel('Reason').fill(reason);
    }
    return dialog;
}

test('maintenance is switched for the local agent and for nodes without an agent', async ({ page, agent }) => {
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

test("for another agent's instance, the dialog gives the reason and a command that works", async ({ page, launch }) => {
    const server = await launch({ node: 'server' });
    await server.ready();
    const client = await launch({ node: 'client', flags: [`-retry-join=${server.lanAddress}`] });
    await client.ready();
    await client.put('/v1/agent/service/register', { Name: 'web', ID: 'web 1' });

    await page.goto(`${server.url}/ui/dc1/services/web/instances/client/web%201`);
    const dialog = await openDialog(page, 'Start maintenance', "Ada's $HOME test");
    await expect(dialog).toContainText('Only the agent on a node can change its maintenance mode');
    await expect(dialog).toContainText('Run this command on node client in dc1');
    await checkAppearance(page, 'maintenance-remote');
    await paste(dialog.locator('code'), client);
    await dialog.getByRole('button', { name: 'Done' }).click();
    await expect(page.getByText("Ada's $HOME test")).toBeVisible();

    await paste(page.locator('.sentence code'), client);
    await expect(page.getByRole('button', { name: 'Start maintenance' })).toBeVisible();
});

import { NAMES } from '../data/incident';
import { checkAppearance } from '../support/appearance';
import { expect, test } from '../support/test';

test('search takes words in any order and forgives a typo', async ({ page, agent }) => {
    await agent.put('/v1/kv/words/payments-api/settings', 'x');
    await page.goto(`${agent.url}/ui/dc1/kv/`);
    await page.getByRole('searchbox').fill('settings payments-api');
    await expect(page.getByRole('region', { name: /Search results/ }).locator('mark')).toHaveText([
        'payments-api',
        'settings',
    ]);
    await page.keyboard.press('Control+k');
    await page.getByRole('combobox', { name: /^Search/ }).fill('setings paymnets-api');
    await page.getByRole('option', { name: /words\/payments-api\/settings/ }).click();
    await expect(page.getByRole('region', { name: 'Value of words/payments-api/settings' })).toBeVisible();
});

test('secrets are masked everywhere until revealed', async ({ page, agent }) => {
    await agent.put('/v1/kv/masked/password', 'hunter2');
    await agent.put('/v1/kv/masked/settings.json', '{"host": "db-7", "apiKey": "hunter2"}');
    await agent.put('/v1/kv/masked/replicas', '3');
    const main = page.getByRole('main');
    await page.goto(`${agent.url}/ui/dc1/kv/masked/`);
    await expect(main).toContainText('db-7');
    await expect(main).not.toContainText('hunter2');
    await checkAppearance(page, 'masked');
    await page.setViewportSize({ width: 1280, height: 800 });
    await page.getByRole('button', { name: 'Reveal password' }).click();
    await expect(main).toContainText('hunter2');

    await page.goto(`${agent.url}/ui/dc1/kv/masked/?selected=masked/settings.json`);
    await expect(main).toContainText('db-7');
    await expect(main).not.toContainText('hunter2');
    await page.getByRole('button', { name: 'Reveal value' }).click();
    await expect(main).toContainText('hunter2');

    await page.goto(`${agent.url}/ui/dc1/kv/?filter=hunt`);
    await expect(page.getByRole('region', { name: /Search results/ }).getByRole('listitem')).toHaveCount(2);
    await page.keyboard.press('Control+k');
    await page.getByRole('combobox', { name: /^Search/ }).fill('hunt');
    await expect(page.getByRole('option', { name: /masked/ })).toHaveCount(2);
    await expect(page.locator('body')).not.toContainText('hunter2');

    await agent.put('/v1/agent/service/register', { Name: 'masked', Meta: { api_token: 'hunter2' } });
    await page.goto(`${agent.url}/ui/dc1/services/masked/instances/server-1/masked/metadata`);
    await expect(page.getByRole('button', { name: 'Reveal api_token' })).toBeVisible();
    await expect(main).not.toContainText('hunter2');
});

test('the tree scrolls to the open folder, even beyond its first 200', async ({ page, agent }) => {
    for (const names of [NAMES.slice(0, 100), [...NAMES.slice(100), 'zookeeper']]) {
        await agent.put(
            '/v1/txn',
            names.map((name) => ({ KV: { Verb: 'set', Key: `tree/${name}/replicas` } })),
        );
    }
    for (const name of ['identity-db', 'zookeeper']) {
        await page.goto(`${agent.url}/ui/dc1/kv/tree/${name}/`);
        await expect(
            page.getByRole('navigation', { name: 'Folders' }).getByRole('link', { name, exact: true }),
        ).toBeInViewport();
        await expect(page.getByRole('heading', { level: 1 })).toBeInViewport();
    }
});

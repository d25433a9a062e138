import { NAMES } from '../data/incident';
import { checkAppearance } from '../support/appearance';
import { GONE } from '../support/keys';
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

test('search ignores case in every script and takes expressions, from any folder or key', async ({
    page,
    agent,
    watch,
}) => {
    watch.expect(GONE);
    await agent.put('/v1/kv/texts/greeting', 'Привет');
    await agent.put('/v1/kv/cities/Köln', 'x');
    await agent.put('/v1/kv/db/url', 'jdbc:h2:mem');
    await agent.put('/v1/kv/db/note', 'use jdbc');
    const results = page.getByRole('region', { name: /Search results/ }).getByRole('link');
    for (const path of ['empty/', 'db/?selected=db/note']) {
        await page.goto(`${agent.url}/ui/dc1/kv/${path}`);
        for (const [text, key] of Object.entries({
            привет: 'texts/greeting',
            KÖLN: 'cities/Köln',
            '/^jdbc/': 'db/url',
        })) {
            await page.getByRole('searchbox').fill(text);
            await expect(results).toHaveText([key]);
        }
    }
    await checkAppearance(page, 'search-with-key');
});

test('a failed search or listing is not shown as an empty result', async ({ page, agent, watch }) => {
    watch.expect(/status of (404|500)/);
    await agent.put('/v1/kv/texts/greeting', 'hello');
    await page.route(/praetor\/search/, (route) => route.fulfill({ status: 500, body: 'No cluster leader' }));
    await page.goto(`${agent.url}/ui/dc1/kv/?filter=hello`);
    const results = page.getByRole('region', { name: /Search results/ });
    await expect(results).toContainText(/Search failed.*No cluster leader/);
    await expect(results).not.toContainText('No results');
    await page.keyboard.press('Control+k');
    await page.getByRole('combobox', { name: /^Search/ }).fill('nodes');
    await expect(page.getByRole('dialog')).toContainText('Search failed: No cluster leader');
    await page.keyboard.press('Escape');
    await checkAppearance(page, 'search-failed');
    await page.unrouteAll();
    await results.getByRole('button', { name: 'Try again' }).click();
    await expect(results.getByRole('link')).toHaveText(['texts/greeting']);

    await page.route(/\/v1\/kv\//, (route) => route.fulfill({ status: 404, body: 'No such route in the proxy' }));
    await page.goto(`${agent.url}/ui/dc1/kv/texts/`);
    await expect(page.getByRole('alert')).toContainText('No such route in the proxy');
});

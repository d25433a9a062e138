import type { Locator, Page } from '@playwright/test';
import { DEFAULT_DENY, READER, ROOT } from '../data/access';
import { instance, register } from '../data/catalog';
import { checkAppearance, fitsInAllWidths } from '../support/appearance';
import { GONE, rawValue } from '../support/keys';
import { expect, logIn, test } from '../support/test';

const records = (page: Page) => page.getByRole('list', { name: /^History of/ }).getByRole('listitem');

async function openDiff(record: Locator): Promise<Locator> {
    await record.getByRole('button', { name: 'Diff' }).click();
    return record;
}

test('the timeline shows who caused an incident and undoes the change', async ({ page, launch }) => {
    const agent = await launch({ node: 'server-1', configuration: DEFAULT_DENY, token: ROOT });
    await agent.ready();
    const settings = (pool: number) => `database: db.internal:5432\npool_size: ${pool}\npassword: hunter2\n`;
    await register(agent, instance('web-1', 'checkout', 'passing'));
    await agent.put('/v1/kv/shop/checkout.yaml', settings(50));
    await agent.put('/v1/acl/policy', { Name: 'deploy', Rules: 'key_prefix "shop/" { policy = "write" }' });
    const token = JSON.parse(
        await agent.put('/v1/acl/token', { Description: 'Deploy pipeline', Policies: [{ Name: 'deploy' }] }),
    );
    await logIn(page, ROOT);
    await page.goto(`${agent.url}/ui/dc1/overview`);
    await page.getByRole('link', { name: 'Timeline' }).click();
    await expect(records(page).filter({ hasText: /Token.*Deploy pipeline created/ })).toBeVisible();

    await agent.send('PUT', '/v1/kv/shop/checkout.yaml', settings(5), token.SecretID);
    await register(agent, instance('web-1', 'checkout', 'critical', 'connection pool exhausted'));
    await expect(records(page).first()).toHaveText(
        /checkout instance checkout-web-1 check “health” on web-1 Passing → Critical.*pool exhausted/,
    );
    const change = await openDiff(records(page).nth(1));
    await expect(change).toHaveText(
        /shop\/checkout.yaml updated.*Deploy pipeline · on server-1.*pool_size: 50.*pool_size: 5/,
    );
    await expect(page.getByRole('main')).not.toContainText('hunter2');
    await checkAppearance(page, 'timeline');
    await page.setViewportSize({ width: 1280, height: 800 });
    await change.getByRole('button', { name: 'Reveal secrets' }).click();
    await expect(change).toContainText('hunter2');

    await change.getByRole('button', { name: 'Roll back' }).click();
    await page.getByRole('button', { name: 'Roll back 1 key' }).click();
    await expect(records(page).first()).toHaveText(/checkout.yaml updated.*rollback/);
    expect(await rawValue(agent, 'shop/checkout.yaml')).toBe(settings(50));

    const kind = page.getByRole('combobox', { name: 'Kind' });
    await kind.selectOption('Leader changes');
    await expect(records(page)).toHaveText([/server-1 became the leader/]);
    await kind.selectOption('Health transitions');
    await page.getByRole('searchbox').fill('node:web-1');
    await expect(records(page)).toHaveText([/Passing → Critical/, /registered Passing/]);
    await kind.selectOption('Changes');
    await page.getByRole('searchbox').fill('shop/ author:deploy');
    await expect(records(page)).toHaveText([/checkout.yaml updated.*Deploy pipeline/]);
    await kind.selectOption('ACLs');
    await page.getByRole('searchbox').fill('');
    await expect(await openDiff(records(page).filter({ hasText: /Policy\s*deploy created/ }))).toContainText(
        'key_prefix "shop/"',
    );
    await expect(await openDiff(records(page).first())).toContainText(token.AccessorID);
    await expect(page.getByRole('main')).not.toContainText(token.SecretID);
});

test.describe('in another time zone', () => {
    test.use({ timezoneId: 'Asia/Tokyo' });

    test('the timeline pages through a range of local times', async ({ page, agent }) => {
        const writes = Array.from({ length: 120 }, (_, number) => ({ KV: { Verb: 'set', Key: `paged/${number}` } }));
        await agent.put('/v1/txn', writes);
        const [{ Time }] = await agent.get<[{ Time: string }]>('/v1/praetor/history?kind=key&prefix=paged/');
        const inTokyo = (seconds: number) =>
            new Date(Date.parse(Time) + (9 * 3600 + seconds) * 1000).toISOString().slice(0, 19).replace(/:00$/, '');
        // The next write must fall in a later second.
        await expect.poll(() => Date.now() - Date.parse(Time)).toBeGreaterThan(1000);

        await page.goto(`${agent.url}/ui/dc1/timeline?filter=paged/&since=15m&repeats=all`);
        await expect(records(page)).toHaveCount(100);
        await page.getByRole('button', { name: 'Load older records' }).click();
        await expect(records(page)).toHaveCount(120);
        await agent.put('/v1/kv/paged/later', 'x');
        await expect(records(page)).toHaveCount(121);

        await page.getByRole('combobox', { name: 'Time range' }).selectOption('Custom range');
        await page.getByLabel('From', { exact: true }).fill(inTokyo(1));
        await expect(records(page)).toHaveText([/paged\/later/]);
        await page.getByLabel('From', { exact: true }).fill(inTokyo(-86_400));
        await page.getByLabel('To', { exact: true }).fill(inTokyo(0));
        await expect(records(page)).toHaveCount(100);
        await page.reload();
        await expect(records(page)).toHaveCount(100);
        await expect(records(page).filter({ hasText: 'paged/later' })).toHaveCount(0);
        await fitsInAllWidths(page, 'timeline-range');
    });
});

test('the timeline filter matches the action that a row shows', async ({ page, agent }) => {
    await agent.put('/v1/kv/kept', 'x');
    await agent.put('/v1/kv/gone', 'x');
    await agent.send('DELETE', '/v1/kv/gone');
    await page.goto(`${agent.url}/ui/dc1/timeline?filter=deleted`);
    await expect(records(page)).toHaveText([/gone deleted/]);
    await page.getByRole('searchbox').fill('gone -deleted');
    await expect(records(page)).toHaveText([/gone created/]);
});

test('a folder is rolled back only as previewed', async ({ page, agent, watch }) => {
    watch.expect(/status of 409/);
    await agent.put('/v1/kv/undo/kept', 'good');
    await agent.put('/v1/kv/undo/lost', 'needed');
    await agent.put('/v1/kv/undo/api_key', 'hunter2');
    await agent.put('/v1/kv/undo/kept', 'bad');
    await agent.put('/v1/kv/undo/api_key', 'hunter3');
    await agent.send('DELETE', '/v1/kv/undo/lost');
    await page.goto(`${agent.url}/ui/dc1/kv/undo/`);
    await page.getByRole('link', { name: 'History' }).click();
    const first = await openDiff(records(page).filter({ hasText: 'undo/kept updated' }));
    await first.getByRole('button', { name: 'Roll back folder' }).click();

    const dialog = page.getByRole('dialog', { name: 'Roll back undo/' });
    await expect(dialog).toContainText(/undo\/kept will be reverted.*bad.*good/);
    await expect(dialog).toContainText('undo/lost will be recreated');
    await expect(dialog).toContainText('Only secret values differ.');
    await expect(dialog).not.toContainText('hunter');
    await checkAppearance(page, 'rollback');

    await agent.put('/v1/kv/undo/new', 'unseen');
    await dialog.getByRole('button', { name: 'Roll back 3 keys' }).click();
    await expect(dialog.getByRole('alert')).toBeVisible();
    expect(await rawValue(agent, 'undo/kept')).toBe('bad');
    await dialog.getByRole('button', { name: 'Reload preview' }).click();
    await expect(dialog).toContainText('undo/new will be deleted');
    await dialog.getByRole('button', { name: 'Roll back 4 keys' }).click();
    await expect(page.getByText('Rolled back 4 keys.')).toBeVisible();
    expect(await agent.get('/v1/kv/undo/?keys')).toEqual(['undo/api_key', 'undo/kept', 'undo/lost']);
    expect(await rawValue(agent, 'undo/kept')).toBe('good');
});

test('the preview of a rollback marks the keys that it skips', async ({ page, agent }) => {
    await agent.put('/v1/kv/skip/lease?ttl=1h', 'old');
    await agent.put('/v1/kv/skip/price', 'good');
    await agent.put('/v1/kv/skip/price', 'bad');
    await agent.put('/v1/kv/skip/lease?ttl=1h', 'new');
    await page.goto(`${agent.url}/ui/dc1/kv/skip/`);
    await page.getByRole('link', { name: 'History' }).click();
    const change = await openDiff(records(page).filter({ hasText: 'skip/price updated' }));
    await change.getByRole('button', { name: 'Roll back folder' }).click();

    await expect(page.getByRole('dialog')).toContainText('skip/lease will be skipped');
    await page.getByRole('button', { name: 'Roll back 1 key' }).click();
    await expect(page.getByText('Rolled back 1 key.')).toBeVisible();
    expect(await rawValue(agent, 'skip/lease')).toBe('new');
});

test('a deleted key is restored from its history, and erased values stay gone', async ({ page, agent, watch }) => {
    watch.expect(GONE);
    await agent.put('/v1/kv/gone/a?flags=18446744073709551615', '<img src=x onerror=alert(1)>');
    await agent.send('DELETE', '/v1/kv/gone/a');
    await page.goto(`${agent.url}/ui/dc1/kv/gone/?selected=gone/a`);
    const deletion = await openDiff(records(page).filter({ hasText: 'deleted' }));
    await expect(deletion).toContainText('Flags: 18446744073709551615 → 0');
    await expect(deletion).toContainText('<img src=x onerror=alert(1)>');
    await deletion.getByRole('button', { name: 'Roll back' }).click();
    await page.getByRole('button', { name: 'Roll back 1 key' }).click();

    const panel = page.getByRole('region', { name: 'Value of gone/a' });
    await expect(panel).toContainText('<img src=x');
    await panel.getByRole('link', { name: 'History' }).click();
    await expect(records(page)).toHaveText([/created.*rollback/, /deleted/, /created/]);
    await openDiff(records(page).first());
    await checkAppearance(page, 'key-history');

    await agent.send('DELETE', '/v1/praetor/history?kind=key&name=gone/a');
    await page.reload();
    await expect(await openDiff(records(page).last())).toContainText('The values were erased');
});

test('services and nodes have a history that outlives them', async ({ page, agent, watch }) => {
    watch.expect(/status of 404 .*\/ui\/node\//);
    const data = instance('past-1', 'past', 'passing');
    await register(agent, data);
    await register(agent, {
        ...data,
        Service: { ID: 'past-past-1', Service: 'past', Port: 9090, Meta: { db_password: 'hunter2' } },
    });
    for (const Protocol of ['http', 'grpc']) {
        await agent.put('/v1/config', { Kind: 'service-defaults', Name: 'past', Protocol });
    }
    await page.goto(`${agent.url}/ui/dc1/services/past`);
    await page.getByRole('link', { name: 'History' }).click();
    const update = await openDiff(records(page).filter({ hasText: 'instance past-past-1 updated on past-1' }));
    const registration = records(page).filter({ hasText: 'instance past-past-1 registered' });
    await registration.getByRole('button', { name: 'with 1 check' }).click();
    await expect(registration).toContainText('check “health” on past-1 registered');
    await expect(update).toContainText('9090');
    await expect(update).toContainText('db_password');
    await expect(update).not.toContainText('hunter2');
    await expect(update.getByRole('button', { name: 'Roll back' })).toHaveCount(0);
    await fitsInAllWidths(page, 'service-history');

    await page.getByRole('combobox', { name: 'Kind' }).selectOption('Config entry: service-defaults');
    await (await openDiff(records(page).filter({ hasText: 'service-defaults/past updated' })))
        .getByRole('button', { name: 'Roll back' })
        .click();
    await page.getByRole('button', { name: 'Roll back the config entry' }).click();
    await expect(records(page)).toHaveCount(3);
    expect(await agent.get('/v1/config/service-defaults/past')).toMatchObject({ Protocol: 'http' });

    await page.goto(`${agent.url}/ui/dc1/nodes/past-1`);
    await page.getByRole('link', { name: 'History' }).click();
    await expect(records(page).filter({ hasText: /Node\s*past-1 registered/ })).toBeVisible();
    await agent.put('/v1/catalog/deregister', { Node: 'past-1' });
    await expect(page.getByText('Node not found')).toBeVisible();
    await expect(records(page).filter({ hasText: /Node\s*past-1 deregistered/ })).toBeVisible();
});

test('the timeline shows only what the token can read', async ({ page, aclAgent }) => {
    await aclAgent.put('/v1/kv/seen/not', 'x');
    await register(aclAgent, instance('seen-1', 'seen', 'passing'));
    await logIn(page, READER);
    await page.goto(`${aclAgent.url}/ui/dc1/timeline?filter=seen&kind=changes`);
    await expect(records(page)).toHaveCount(2);
    await expect(page.getByRole('main')).not.toContainText('seen/not');
    await page.getByRole('button', { name: 'Tester' }).click();
    await page.getByRole('button', { name: 'Log out' }).click();
    await expect(page.getByText('Log in to see this page')).toBeVisible();
    await expect(records(page)).toHaveCount(0);
});

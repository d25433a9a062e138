import { spawnSync } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import type { Agent } from '../support/Agent';
import { checkAppearance, fitsInAllWidths } from '../support/appearance';
import { EXECUTABLE } from '../support/executable';
import { chooseFromMenu, editor, fillFolder, GONE, lock, namesIn, rawValue, transfer } from '../support/keys';
import { expect, logIn, test } from '../support/test';

const DESKTOP = { width: 1280, height: 800 };

const records = (page: Page) => page.getByRole('list', { name: /^History of/ }).locator('> li');

const deadlineOf = async (agent: Agent, key: string) =>
    Date.parse((await agent.send('GET', `/v1/kv/${key}`)).headers.get('X-Praetor-Expires') ?? '');

test('moved and duplicated keys keep their deadline, even after a renewal', async ({ page, agent, watch }) => {
    watch.expect(GONE);
    await agent.put('/v1/kv/a/lease?ttl=1h', 'x');
    await agent.put('/v1/kv/a/lasting', 'x');
    await agent.put('/v1/kv/b/lasting?ttl=1h', 'x');
    await page.clock.setSystemTime(Date.now() + 86_400_000);
    await page.goto(`${agent.url}/ui/dc1/kv/a/`);
    await transfer(page, 'Folder', 'Rename', 'b/');
    await expect(page.getByRole('dialog')).toContainText(/removes the TTL of 1 key.*1 key has a TTL/);
    await page.getByLabel(/^Overwrite/).check();
    await fitsInAllWidths(page, 'move-ttl');
    await page.setViewportSize(DESKTOP);
    await agent.put('/v1/kv/a/lease?ttl=5h', 'x');
    const deadline = await deadlineOf(agent, 'a/lease');
    await page.getByRole('button', { name: 'Move 2 keys' }).click();
    await expect(page.getByText('Moved 2 keys.')).toBeVisible();
    expect(await deadlineOf(agent, 'b/lasting')).toBeNaN();

    await page.goto(`${agent.url}/ui/dc1/kv/b/?selected=b/lease`);
    await transfer(page, 'More', 'Duplicate', 'c');
    await page.getByRole('button', { name: 'Duplicate 1 key' }).click();
    await expect(page.getByText('Duplicated 1 key.')).toBeVisible();
    for (const key of ['b/lease', 'c']) {
        expect(Math.round(((await deadlineOf(agent, key)) - deadline) / 600_000 + 1), key).toBe(1);
    }
    expect(await namesIn(agent, 'a/')).toEqual([]);
});

test('a move keeps its source if the matching destination disappears', async ({ page, agent, watch }) => {
    watch.expect(/status of 409/);
    await agent.put('/v1/kv/a/size', 'x');
    await agent.put('/v1/kv/b/size', 'x');
    await page.goto(`${agent.url}/ui/dc1/kv/a/`);
    await transfer(page, 'Folder', 'Rename', 'b/');
    await expect(page.getByRole('dialog')).toContainText('1 unchanged');
    await agent.send('DELETE', '/v1/kv/b/size');
    await page.getByRole('button', { name: 'Move 1 key' }).click();
    await expect(page.getByRole('dialog')).toContainText('"b/size" was deleted by someone else.');
    expect(await rawValue(agent, 'a/size')).toBe('x');
});

test('names and flags are validated, and a new folder is empty', async ({ page, agent, watch }) => {
    watch.expect(GONE);
    watch.expect(/status of 413/);
    await page.goto(`${agent.url}/ui/dc1/kv/`);
    await page.getByRole('link', { name: 'New key' }).click();
    const [name, flags] = [page.getByLabel('Name'), page.getByLabel('Flags')];
    const create = page.getByRole('button', { name: 'Create' });
    await name.fill('/lead/x');
    await create.click();
    await expect(name).toBeFocused();
    await expect(name).toHaveAccessibleDescription('The name must not begin with a slash.');
    await name.fill('checked/x');
    for (const text of ['', '007', '-1', '18446744073709551616']) {
        await flags.fill(text);
        await create.click();
        await expect(flags).toBeFocused();
        await expect(flags).toHaveAccessibleDescription(/^Flags must be a whole number/);
    }
    await checkAppearance(page, 'invalid-flags');
    await page.setViewportSize(DESKTOP);
    await flags.fill('18446744073709551615');
    await name.focus();
    expect(await flags.evaluate((field) => field.scrollWidth <= field.clientWidth)).toBe(true);

    await page.getByLabel('Upload file').setInputFiles({ name: 'large', mimeType: '', buffer: Buffer.alloc(600_000) });
    await expect(page.getByText('of binary data')).toBeVisible();
    await create.click();
    await expect(page.getByRole('alert')).toContainText(
        /524288 bytes. Set limits.kv_max_value_size to raise the limit.$/,
    );
    await name.fill('checked/');
    await expect(page.getByRole('note')).toContainText('A folder is created empty.');
    await create.click();
    await expect(page.getByText('Created checked/.')).toBeVisible();
    expect(await agent.get('/v1/kv/checked/')).toMatchObject([{ Value: null, Flags: 0 }]);

    await chooseFromMenu(page, 'Folder', 'Rename');
    await page.getByRole('dialog').getByRole('textbox').fill('/lead/');
    await expect(page.getByRole('dialog')).toContainText('must not begin with a slash');
    await expect(page.getByRole('button', { name: 'Next' })).toBeDisabled();
    expect(await namesIn(agent, '/')).toEqual([]);
});

test('overwriting or deleting a locked key mentions the lock', async ({ page, agent }) => {
    await lock(agent, 'jobs/leader', 'web-1');
    await agent.put('/v1/kv/jobs/other', 'web-2');
    const dialog = page.getByRole('dialog');
    await page.goto(`${agent.url}/ui/dc1/kv/jobs/?selected=jobs/other`);
    await transfer(page, 'More', 'Duplicate', 'jobs/leader');
    await expect(dialog).toContainText('Overwriting changes 1 locked key');
    await dialog.getByRole('button', { name: 'Cancel' }).click();
    await chooseFromMenu(page, 'Folder', 'Delete');
    await expect(dialog).toContainText('jobs/leader is locked, and its holder will lose the lock.');
    await fitsInAllWidths(page, 'delete-folder');
    await page.goto(`${agent.url}/ui/dc1/kv/jobs/leader/edit`);
    await editor(page).fill('web-3');
    await page.getByRole('button', { name: 'Save' }).click();
    await expect(dialog).toContainText('This key is locked.');
});

test('an export and a duplicate say what the token cannot read or write', async ({ page, aclAgent: agent, watch }) => {
    watch.expect(GONE);
    await fillFolder(agent, 'shop/', 70);
    await agent.put('/v1/kv/shop/private/key', 'x');
    const Rules = `key_prefix "shop/" { policy = "read" } key_prefix "shop/private/" { policy = "deny" }
        key_prefix "copy/" { policy = "write" } key "copy/69" { policy = "read" }`;
    await agent.put('/v1/acl/policy', { Name: 'partial', Rules });
    const Policies = [{ Name: 'partial' }];
    const { SecretID } = JSON.parse(await agent.put('/v1/acl/token', { Policies }));
    await agent.put('/v1/acl/token/00000000-0000-0000-0000-000000000002', { Policies });
    const cli = (token: string) =>
        spawnSync(EXECUTABLE, ['kv', 'export', `-http-addr=${agent.url}`, `-token=${token}`, 'shop/'], {
            encoding: 'utf8',
        });
    expect(cli(SecretID)).toMatchObject({ status: 2, stderr: expect.stringContaining('ACLs hide some keys') });
    expect(cli('').stderr).toContain('ACLs may hide keys');

    const dialog = page.getByRole('dialog');
    await page.goto(`${agent.url}/ui/dc1/kv/shop/`);
    await chooseFromMenu(page, 'Folder', 'Export');
    await expect(dialog).toContainText('ACLs may hide keys');
    await logIn(page, SecretID);
    await page.reload();
    await chooseFromMenu(page, 'Folder', 'Export');
    await expect(dialog).toContainText('ACLs hide some keys');
    const download = page.waitForEvent('download');
    await dialog.getByRole('button', { name: 'Export 70 keys' }).click();
    expect(JSON.parse(await readFile(await (await download).path(), 'utf8'))).toHaveLength(70);

    await transfer(page, 'Folder', 'Duplicate', 'bank/');
    await expect(dialog.getByRole('alert')).toHaveText([
        /ACLs hide some keys/,
        /cannot write bank\/0 and 69 other keys/,
    ]);
    await expect(dialog.getByRole('button', { name: 'Duplicate 70 keys' })).toBeDisabled();
    await checkAppearance(page, 'duplicate-denied');
    await dialog.getByRole('button', { name: 'Back' }).click();
    await dialog.getByRole('textbox').fill('copy/');
    await dialog.getByRole('button', { name: 'Next' }).click();
    await expect(dialog).toContainText('Your token cannot write copy/69.');
});

test('an import replaces the exported prefix', async ({ page, agent }) => {
    await page.goto(`${agent.url}/ui/dc1/kv/`);
    await chooseFromMenu(page, 'Folder', 'Import');
    const keys = ['staging/web/a', 'staging/web/b/c'].map((key) => ({ key, value: btoa(key) }));
    const buffer = Buffer.from(JSON.stringify(keys));
    await page.getByLabel('File').setInputFiles({ name: 'keys.json', mimeType: 'application/json', buffer });
    await expect(page.getByLabel('Target prefix')).toHaveValue('staging/web/');
    await page.getByLabel('Target prefix').fill('production/web');
    await checkAppearance(page, 'import');
    await page.getByRole('button', { name: 'Next' }).click();
    await page.getByRole('button', { name: 'Import 2 keys' }).click();
    await expect(page.getByText('Imported 2 keys.')).toBeVisible();
    expect(await rawValue(agent, 'production/web/b/c')).toBe('staging/web/b/c');
    expect(await namesIn(agent, 'staging/')).toEqual([]);
});

test('a deleted or moved folder is one row, whose rollback leaves other keys alone', async ({ page, agent, watch }) => {
    watch.expect(GONE);
    await fillFolder(agent, 'big/', 5000);
    await fillFolder(agent, 'old/', 100);
    await page.goto(`${agent.url}/ui/dc1/kv/big/`);
    await chooseFromMenu(page, 'Folder', 'Delete');
    await expect(page.getByRole('dialog')).toContainText('You can roll this back in the Timeline');
    await page.getByRole('button', { name: 'Delete 5,000 keys' }).click();
    await expect(page.getByRole('heading', { name: 'Keys' })).toBeVisible();
    await page.goto(`${agent.url}/ui/dc1/kv/old/`);
    await transfer(page, 'Folder', 'Rename', 'new/');
    await page.getByRole('button', { name: 'Move 100 keys' }).click();
    await expect(page.getByText('Moved 100 keys.')).toBeVisible();
    await agent.put('/v1/kv/unrelated', 'later');

    await page.goto(`${agent.url}/ui/dc1/timeline?kind=keys`);
    await expect(records(page)).toContainText([
        'unrelated created',
        '100 keys created in new/, 100 keys deleted in old/',
        '5,000 keys deleted in big/',
        '100 keys synced',
    ]);
    for (const [text, count] of [
        ['deleted in old/', '200'],
        ['deleted in big/', '5,000'],
    ] as const) {
        const row = records(page).filter({ hasText: text });
        await row.getByRole('button', { name: 'Keys', exact: true }).click();
        await row.getByRole('button', { name: 'Roll back this change' }).click();
        const confirm = page.getByRole('button', { name: /^Roll back (200|more than 1,000) keys/ });
        await expect(confirm).toBeVisible();
        await fitsInAllWidths(page, `rollback-${count}`);
        await confirm.click();
        await expect(page.getByText(`Rolled back ${count} keys.`)).toBeVisible();
    }
    const counts = ['big/', 'old/', 'new/', 'unrelated'].map(async (prefix) => (await namesIn(agent, prefix)).length);
    expect(await Promise.all(counts)).toEqual([5000, 100, 0, 1]);
});

test('only check-and-set operations on keys can exceed 128 in a batch', async ({ agent }) => {
    const send = (query: string, Verb: string, length: number) =>
        agent.put(
            `/v1/txn${query}`,
            Array.from({ length }, (_, number) => ({ KV: { Verb, Key: `k${number}` } })),
        );
    await expect(send('', 'cas', 129)).rejects.toThrow('too many operations (129 > 128)');
    await expect(send('?batch', 'get-tree', 129)).rejects.toThrow('too many operations (129 > 128)');
    await expect(send('?batch', 'cas', 10_001)).rejects.toThrow('too many operations (10001 > 10000)');
    await send('?batch', 'cas', 10_000);
    expect(await rawValue(agent, 'k9999')).toBe('');
});

test('the deletion dialog does not promise a rollback without history', async ({ page, launch, watch }) => {
    watch.expect(/status of 410/);
    for (const [configuration, text] of [
        ['history { enabled = false }', 'Only a snapshot can undo this.'],
        ['history { exclude_prefixes = ["a/secret/"] }', 'History excludes a/secret/'],
    ] as const) {
        const agent = await launch({ node: 'server-1', configuration });
        await agent.ready();
        await agent.put('/v1/kv/a/secret/x', 'x');
        await page.goto(`${agent.url}/ui/dc1/kv/a/`);
        await chooseFromMenu(page, 'Folder', 'Delete');
        await expect(page.getByRole('dialog')).toContainText(text);
    }
});

import { readFile } from 'node:fs/promises';
import { GONE } from '../support/keys';
import { expect, test } from '../support/test';

test('a key is created, edited and deleted', async ({ page, agent, watch }) => {
    watch.expect(GONE);
    await page.goto(`${agent.url}/ui/dc1/kv/`);
    await page.getByRole('link', { name: 'New key' }).click();
    await page.getByLabel('Name').fill('written/a b/ü');
    await page.getByRole('textbox', { name: 'Value' }).fill('{"size": 1}');
    await page.getByRole('button', { name: 'Create' }).click();
    await expect(page.getByRole('region', { name: 'Value of written/a b/ü' })).toContainText('{"size": 1}');
    expect(await agent.get('/v1/kv/written/a%20b/%C3%BC?raw')).toEqual({ size: 1 });

    await page.getByRole('link', { name: 'Edit' }).click();
    await page.getByRole('textbox', { name: 'Value' }).fill('{"size": 2}');
    await page.keyboard.press('Control+s');
    const review = page.getByRole('dialog', { name: 'Review changes' });
    await expect(review).toContainText('{"size": 1}');
    await expect(review).toContainText('{"size": 2}');
    await review.getByRole('button', { name: 'Save', exact: true }).click();
    await expect(page.getByRole('region', { name: 'Value of written/a b/ü' })).toContainText('{"size": 2}');

    await page.getByRole('button', { name: 'More' }).click();
    await page.getByRole('menuitem', { name: 'Delete' }).click();
    await page.getByRole('button', { name: 'Delete key' }).click();
    await expect(page.getByText('Deleted written/a b/ü.')).toBeVisible();
    expect(await agent.get('/v1/kv/?keys')).not.toContain('written/a b/ü');
});

test('a concurrent change is merged instead of overwritten', async ({ page, agent }) => {
    await agent.put('/v1/kv/both/text', 'one\ntwo\nthree\n');
    await page.goto(`${agent.url}/ui/dc1/kv/both/text/edit`);
    const value = page.getByRole('textbox', { name: 'Value' });
    await value.fill('one, mine\ntwo\nthree\n');
    await agent.put('/v1/kv/both/text', 'one\ntwo\nthree, theirs\n');
    await expect(page.getByText('This key was changed by someone else')).toBeVisible();
    await page.getByRole('button', { name: 'Save' }).click();
    const choice = page.getByRole('dialog', { name: 'Edit conflict' });
    await expect(choice).toContainText('can be merged');
    await choice.getByRole('button', { name: 'Merge and save' }).click();
    await expect(page.getByText('Saved.')).toBeVisible();
    const [pair] = await agent.get<readonly { Value: string }[]>('/v1/kv/both/text');
    expect(Buffer.from(pair?.Value ?? '', 'base64').toString()).toBe('one, mine\ntwo\nthree, theirs\n');
});

test('navigating away from unsaved changes asks for confirmation', async ({ page, agent }) => {
    await agent.put('/v1/kv/unsaved', 'before');
    await page.goto(`${agent.url}/ui/dc1/kv/unsaved/edit`);
    await page.getByRole('textbox', { name: 'Value' }).fill('after');
    await page.getByRole('link', { name: 'Nodes' }).click();
    const confirmation = page.getByRole('dialog', { name: 'Leave without saving?' });
    await confirmation.getByRole('button', { name: 'Cancel' }).click();
    await expect(page.getByRole('textbox', { name: 'Value' })).toHaveValue('after');
    await page.getByRole('link', { name: 'Nodes' }).click();
    await confirmation.getByRole('button', { name: 'Leave' }).click();
    await expect(page.getByRole('heading', { name: 'Nodes' })).toBeVisible();
});

test('a binary value is shown as hex and downloads intact', async ({ page, agent }) => {
    const bytes = Buffer.from([0, 1, 2, 0xff, 0xfe, 0x80, 10, 13]);
    await agent.put('/v1/txn', [{ KV: { Verb: 'set', Key: 'bytes/all', Value: bytes.toString('base64') } }]);
    await page.goto(`${agent.url}/ui/dc1/kv/bytes/?selected=bytes/all`);
    await expect(page.getByRole('region', { name: 'Value of bytes/all' })).toContainText('ff fe 80');
    const [file] = await Promise.all([
        page.waitForEvent('download'),
        page
            .getByRole('button', { name: 'More' })
            .click()
            .then(() => page.getByRole('menuitem', { name: 'Download' }).click()),
    ]);
    expect(await readFile(await file.path())).toEqual(bytes);
});

test('a folder is deleted after a confirmation that counts its keys', async ({ page, agent, watch }) => {
    watch.expect(GONE);
    for (const name of ['a', 'b', 'deep/c']) {
        await agent.put(`/v1/kv/folder-to-delete/${name}`, name);
    }
    await page.goto(`${agent.url}/ui/dc1/kv/folder-to-delete/`);
    await page.getByRole('button', { name: 'Folder', exact: true }).click();
    await page.getByRole('menuitem', { name: 'Delete' }).click();
    await page.getByRole('button', { name: 'Delete 3 keys' }).click();
    await expect(page.getByRole('heading', { name: 'Keys' })).toBeVisible();
    expect(await agent.get('/v1/kv/?keys')).not.toContain('folder-to-delete/a');
});

test('overlapping changes are merged in the editor before saving', async ({ page, agent }) => {
    await agent.put('/v1/kv/both/overlap', 'one');
    await page.goto(`${agent.url}/ui/dc1/kv/both/overlap/edit`);
    await page.getByRole('textbox', { name: 'Value' }).fill('mine');
    await agent.put('/v1/kv/both/overlap', 'theirs');
    await page.getByRole('button', { name: 'Compare and merge' }).click();
    await expect(page.getByRole('dialog')).toContainText('conflict in 1 place');
    await expect(page.getByRole('button', { name: 'Merge and save' })).toHaveCount(0);
    await page.getByRole('button', { name: 'Merge and edit' }).click();
    await expect(page.getByRole('textbox', { name: 'Value' })).toHaveValue('mine');
});

test('invalid JSON is saved only on explicit request', async ({ page, agent }) => {
    await agent.put('/v1/kv/invalid/a.json', '{"a": 1}');
    await page.goto(`${agent.url}/ui/dc1/kv/invalid/a.json/edit`);
    await page.getByRole('textbox', { name: 'Value' }).fill('{"a": ');
    await page.keyboard.press('Control+s');
    const review = page.getByRole('dialog', { name: 'Review changes' });
    await expect(review.getByRole('button', { name: 'Back to editing' })).toBeFocused();
    await page.keyboard.press('Control+s');
    await expect(review.getByRole('button', { name: 'Save', exact: true })).toHaveCount(0);
    expect(await agent.get('/v1/kv/invalid/a.json?raw')).toEqual({ a: 1 });
    await review.getByRole('button', { name: 'Save invalid JSON' }).click();
    await expect(page.getByText('Saved.')).toBeVisible();

    await page.goto(`${agent.url}/ui/dc1/kv/invalid/create`);
    await page.getByLabel('Name').fill('invalid/b.json');
    await page.getByRole('textbox', { name: 'Value' }).fill('{');
    await page.getByRole('button', { name: 'Create' }).click();
    await page.getByRole('button', { name: 'Save invalid JSON' }).click();
    await expect(page.getByText('Created invalid/b.json.')).toBeVisible();
});

test('an import explains an invalid file and masks secrets in its preview', async ({ page, agent }) => {
    await agent.put('/v1/kv/imported/password', 'hunter2');
    await page.goto(`${agent.url}/ui/dc1/kv/imported/`);
    await page.getByRole('button', { name: 'Folder', exact: true }).click();
    await page.getByRole('menuitem', { name: 'Import' }).click();
    await page.getByLabel('Target prefix').fill('imported/');
    const dialog = page.getByRole('dialog');
    const choose = async (value: string) => {
        const buffer = Buffer.from(JSON.stringify([{ key: 'password', value }]));
        await dialog.getByLabel('File').setInputFiles({ name: 'keys.json', mimeType: 'application/json', buffer });
        await dialog.getByRole('button', { name: 'Next' }).click();
    };
    await choose('hunter3');
    await expect(dialog.getByRole('alert')).toHaveText('The value of "password" is not valid base64.');
    await choose(btoa('hunter3'));
    await dialog.getByText('imported/password').click();
    await expect(dialog).toContainText('Only secret values differ.');
    await expect(dialog).not.toContainText('hunter');
    await dialog.getByRole('button', { name: 'Reveal secrets' }).click();
    await expect(dialog).toContainText(/hunter2.*hunter3/);
});

test('a key shows its remaining TTL, also after a renewal', async ({ page, agent }) => {
    await agent.put('/v1/kv/lease/a?ttl=10m30s', 'x');
    await page.goto(`${agent.url}/ui/dc1/kv/lease/?selected=lease/a`);
    const panel = page.getByRole('region', { name: 'Value of lease/a' });
    await expect(panel).toContainText(/Expires in(9|10) min/);
    await agent.put('/v1/kv/lease/a?ttl=5h30m', 'x');
    await expect(panel).toContainText('Expires in5 h');

    await page.getByRole('link', { name: 'Edit' }).click();
    await expect(page.getByRole('note')).toContainText('Saving removes its TTL.');
    await page.getByRole('textbox', { name: 'Value' }).fill('y');
    await page.keyboard.press('Control+s');
    await page.getByRole('dialog').getByRole('button', { name: 'Save', exact: true }).click();
    await expect(panel).toContainText('Modify index');
    await expect(panel).not.toContainText('Expires in');
});

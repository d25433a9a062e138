import { checkAppearance } from '../support/appearance';
import { editor, flagsOf, rawValue } from '../support/keys';
import { expect, test } from '../support/test';

test('a conflict on flags is shown and can go either way', { tag: '@gate' }, async ({ page, launch }) => {
    const agent = await launch({ node: 'server-1' });
    await agent.ready();
    const dialog = page.getByRole('dialog', { name: 'Edit conflict' });
    // Binary values have no lines to merge.
    for (const [key, value, side, expected] of [
        ['text', 'same', 'Theirs', 3],
        ['binary', '\0\x01', 'Yours', 2],
    ] as const) {
        await agent.put(`/v1/kv/${key}?flags=1`, value);
        await page.goto(`${agent.url}/ui/dc1/kv/${key}/edit`);
        await page.getByLabel('Flags').fill('2');
        await agent.put(`/v1/kv/${key}?flags=3`, value);
        await page.getByRole('button', { name: 'Compare and merge' }).click();
        await expect(dialog).toContainText(/conflict in 1 place.*Flags\s*3\s*2/);
        await expect(dialog.getByRole('button', { name: 'Merge and save' })).toHaveCount(0);
        await dialog.getByLabel(`${side}, flags`).check();
        await dialog.getByRole('button', { name: 'Merge and edit' }).click();
        await expect(page.getByLabel('Flags')).toHaveValue(String(expected));
        await page.getByRole('button', { name: 'Save' }).click();
        if (side === 'Yours') {
            await page.getByRole('dialog').getByRole('button', { name: 'Save', exact: true }).click();
        }
        await expect(page.getByText(side === 'Yours' ? 'Saved.' : 'No changes to save.')).toBeVisible();
        expect([await flagsOf(agent, key), await rawValue(agent, key)]).toEqual([expected, value]);
    }
});

test('choices stay with their lines when the other side writes again', { tag: '@gate' }, async ({ page, launch }) => {
    const agent = await launch({ node: 'server-1' });
    await agent.ready();
    const lines = (b: string, f: string) => ['a', b, 'c', 'd', 'e', f, 'g'].join('\n');
    await agent.put('/v1/kv/shared', lines('b', 'f'));
    await page.goto(`${agent.url}/ui/dc1/kv/shared/edit`);
    await editor(page).fill(lines('b', 'my f'));
    await agent.put('/v1/kv/shared', lines('b', 'their f'));
    await page.getByRole('button', { name: 'Compare and merge' }).click();
    const dialog = page.getByRole('dialog', { name: 'Edit conflict' });
    const side = (text: string) => dialog.locator('label', { hasText: text }).getByRole('radio');
    await side('their f').check();

    await agent.put('/v1/kv/shared', lines('their b', 'their f'));
    await expect(side('their b')).toBeChecked();
    await expect(side('their f')).toBeChecked();

    await agent.put('/v1/kv/shared?flags=5', lines('their b', 'another f'));
    await expect(side('another f')).not.toBeChecked();
    await expect(side('my f')).not.toBeChecked();
    await expect(dialog.getByRole('button', { name: 'Merge and edit' })).toBeDisabled();
    await checkAppearance(page, 'edit-conflict');
    await side('my f').check();
    await dialog.getByRole('button', { name: 'Merge and edit' }).click();
    await expect(editor(page)).toHaveValue(lines('their b', 'my f'));
    await expect(page.getByLabel('Flags')).toHaveValue('5');
});

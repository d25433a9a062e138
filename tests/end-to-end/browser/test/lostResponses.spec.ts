import type { Page, Route } from '@playwright/test';
import { ROOT } from '../data/access';
import { fitsInAllWidths } from '../support/appearance';
import { chooseFromMenu, editor, fillFolder, GONE, namesIn, rawValue, saveInEditor, transfer } from '../support/keys';
import { expect, logIn, logInAtPrompt, test } from '../support/test';

const isWrite = (route: Route) => route.request().method() === 'PUT' && !route.request().postData()?.includes('"get-');

/** Passes each write of the page to a handler. */
const onWrite = (page: Page, handle: (route: Route) => Promise<void>) =>
    page.route(/\/v1\/(txn|praetor\/rollback)/, (route) => (isWrite(route) ? handle(route) : route.continue()));

async function dropResponse(route: Route): Promise<void> {
    await route.fetch();
    await route.abort();
}

test('a write whose response is lost is reported as done', async ({ page, agent, watch }) => {
    watch.expect(/ERR_FAILED/);
    watch.expect(GONE);
    await fillFolder(agent, 'old/', 35);
    await onWrite(page, dropResponse);
    await page.goto(`${agent.url}/ui/dc1/kv/old/`);
    await transfer(page, 'Folder', 'Rename', 'new/');
    await page.getByRole('button', { name: 'Move 35 keys' }).click();
    await expect(page.getByText('Moved 35 keys.')).toBeVisible();

    await chooseFromMenu(page, 'Folder', 'Delete');
    await page.getByRole('button', { name: 'Delete 35 keys' }).click();
    await expect(page.getByRole('heading', { name: 'Keys' })).toBeVisible();
    await page.getByRole('link', { name: 'Timeline' }).click();
    await page.getByRole('button', { name: 'Keys', exact: true }).first().click();
    await page.getByRole('button', { name: 'Roll back this change' }).click();
    await page.getByRole('button', { name: 'Roll back 35 keys' }).click();
    await expect(page.getByText('Rolled back 35 keys.')).toBeVisible();

    await page.goto(`${agent.url}/ui/dc1/kv/new/1/edit`);
    await editor(page).fill('mine');
    await saveInEditor(page);
    await expect(page.getByText('Saved.')).toBeVisible();
    await expect(page.locator('body')).not.toContainText('someone else');
    await page.getByRole('link', { name: 'New key' }).click();
    await page.getByLabel('Name').fill('new/created');
    await page.getByRole('button', { name: 'Create' }).click();
    await expect(page.getByText('Created new/created.')).toBeVisible();
});

test('a write that cannot be confirmed is reported as unknown', async ({ page, agent, watch }) => {
    watch.expect(/ERR_FAILED/);
    watch.expect(GONE);
    const cutOff = () => page.route(/\/v1\/txn/, (route) => (isWrite(route) ? dropResponse(route) : route.abort()));
    await fillFolder(agent, 'old/', 35);
    await page.goto(`${agent.url}/ui/dc1/kv/old/`);
    await transfer(page, 'Folder', 'Rename', 'new/');
    await expect(page.getByRole('button', { name: 'Move 35 keys' })).toBeVisible();
    await cutOff();
    await page.getByRole('button', { name: 'Move 35 keys' }).click();
    await expect(page.getByRole('dialog')).toContainText('The outcome for 35 keys of 35 is unknown');
    await expect(page.getByRole('dialog')).not.toContainText('unchanged');
    await fitsInAllWidths(page, 'move-unknown');

    await page.goto(`${agent.url}/ui/dc1/kv/new/1/edit`);
    await editor(page).fill('mine');
    await saveInEditor(page);
    await expect(page.getByText('The change was not confirmed')).toBeVisible();
    await expect(page.locator('body')).not.toContainText('someone else');
    await page.getByRole('button', { name: 'Save' }).click();
    await expect(page.getByText('No changes to save.')).toBeVisible();
});

test('a move finishes although the leader dies during it', async ({ page, launch, watch }) => {
    test.slow();
    watch.expect(/status of (404|409|50[03])/);
    const start = (node: string, ...flags: string[]) =>
        launch({ node, flags: ['-ui', '-server', '-bootstrap-expect=3', '-retry-interval=200ms', ...flags] });
    const first = await start('server-1');
    const join = `-retry-join=${first.lanAddress}`;
    const servers = [first, await start('server-2', join), await start('server-3', join)];
    await Promise.all(servers.map((server) => server.ready()));
    // Four of these values fill a transaction.
    const value = 'x'.repeat(90_000);
    for (let number = 0; number < 12; number++) {
        await first.put(`/v1/kv/old/${number}`, value);
    }
    const raft = await first.get<{ Servers: { Node: string; Leader: boolean }[] }>('/v1/operator/raft/configuration');
    const leader = servers.find(({ options }) =>
        raft.Servers.some((each) => each.Leader && each.Node === options.node),
    );
    const follower = servers.find((server) => server !== leader) ?? first;
    let writes = 0;
    await onWrite(page, async (route) => {
        if (++writes !== 2) {
            return route.continue();
        }
        // The second write is committed, but its leader dies before the browser hears of it.
        await route.fetch();
        await leader?.kill();
        await route.fulfill({ status: 500, body: 'leadership lost while committing log' });
    });
    await page.goto(`${follower.url}/ui/dc1/kv/old/`);
    await transfer(page, 'Folder', 'Rename', 'new/');
    await expect(page.getByRole('dialog')).toContainText('3 separate writes');
    await page.getByRole('button', { name: 'Move 12 keys' }).click();
    await expect(page.getByText('Moved 12 keys.')).toBeVisible({ timeout: 90_000 });
    expect(await namesIn(follower, 'old/')).toEqual([]);
    expect(await namesIn(follower, 'new/')).toHaveLength(12);
    expect(await rawValue(follower, 'new/11')).toBe(value);
});

test('the editor and the move dialog keep their input through an expired login, and write once', async ({
    page,
    aclAgent: agent,
    watch,
}) => {
    watch.expect(/status of 40[34]/);
    const newToken = async () => JSON.parse(await agent.put('/v1/acl/token', { Policies: [{ Name: 'shop-write' }] }));
    const [first, second] = [await newToken(), await newToken()];
    let writes = 0;
    await onWrite(page, async (route) => {
        const response = await route.fetch();
        writes += Number(response.status() !== 403);
        await route.fulfill({ response });
    });
    await agent.put('/v1/kv/shop/a', 'old');
    await logIn(page, first.SecretID, first.AccessorID);
    await page.goto(`${agent.url}/ui/dc1/kv/shop/a/edit`);
    await editor(page).fill('new');
    await agent.send('DELETE', `/v1/acl/token/${first.AccessorID}`);
    await saveInEditor(page);
    await logInAtPrompt(page, second.SecretID, page.locator('.notices'));
    await page.locator('.notice.error').getByRole('button', { name: 'Dismiss' }).click();
    await expect(editor(page)).toHaveValue('new');
    await page.getByRole('button', { name: 'Save' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Save', exact: true }).dblclick();
    await expect(page.getByText('Saved.')).toBeVisible();

    await transfer(page, 'More', 'Rename', 'shop/b');
    const move = page.getByRole('button', { name: 'Move 1 key' });
    await expect(move).toBeVisible();
    await agent.send('DELETE', `/v1/acl/token/${second.AccessorID}`);
    await move.click();
    await page.getByRole('dialog').getByRole('button', { name: 'Log in' }).click();
    await page.getByLabel('Token secret').fill(ROOT);
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name: 'Review and resume' }).click();
    await move.dblclick();
    await expect(page.getByText('Moved 1 key.')).toBeVisible();
    expect([await rawValue(agent, 'shop/b'), writes]).toEqual(['new', 2]);
});

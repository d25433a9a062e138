import { jwtFor, READER, ROOT } from '../data/access';
import { expect, logIn, test } from '../support/test';

test('an anonymous user logs in with a token', async ({ page, aclAgent, watch }) => {
    watch.expect(/status of 403/);
    await page.goto(`${aclAgent.url}/ui/dc1/kv/`);
    await page.getByRole('button', { name: 'Log in' }).first().click();
    const dialog = page.getByRole('dialog', { name: 'Log in' });
    await dialog.getByLabel('Token secret').fill('00000000-0000-4000-8000-00000000000f');
    await dialog.getByRole('button', { name: 'Log in' }).click();
    await expect(dialog).toContainText('No token matches this secret');
    await dialog.getByLabel('Token secret').fill(ROOT);
    await dialog.getByRole('button', { name: 'Log in' }).click();
    await expect(dialog).toHaveCount(0);
    await expect(page.getByText(/No keys|New key/).first()).toBeVisible();
    expect(page.url()).not.toContain(ROOT);
    expect(await page.evaluate(() => [localStorage.length, document.cookie])).toEqual([0, '']);
});

test('a user logs in with an auth method and logs out', async ({ page, aclAgent, watch }) => {
    watch.expect(/status of 403/);
    await page.goto(`${aclAgent.url}/ui/dc1/services`);
    await page.getByRole('button', { name: 'Log in' }).first().click();
    const dialog = page.getByRole('dialog', { name: 'Log in' });
    await dialog.getByText('Auth method', { exact: true }).click();
    await dialog.getByRole('combobox', { name: 'Auth method' }).fill('company');
    await dialog.getByLabel('Bearer token').fill(jwtFor('ada'));
    await dialog.getByRole('button', { name: 'Log in' }).click();
    await expect(page.getByRole('row', { name: /consul/ })).toBeVisible();
    await page.getByRole('button', { name: 'company login' }).click();
    await page.getByRole('button', { name: 'Log out' }).click();
    await expect(page.getByRole('button', { name: 'Log in' }).first()).toBeVisible();
    // Logging out deleted the token.
    const tokens = await aclAgent.get<readonly { AuthMethod?: string }[]>('/v1/acl/tokens');
    expect(tokens.filter((token) => token.AuthMethod)).toEqual([]);
});

test('a permission error names the missing rule', async ({ page, aclAgent, watch }) => {
    watch.expect(/status of 403/);
    await logIn(page, READER);
    await page.goto(`${aclAgent.url}/ui/dc1/acls/tokens`);
    await expect(page.getByRole('main')).toContainText('acl = "read"');
});

test('the policy editor locates a syntax error and creates the corrected policy', async ({ page, aclAgent }) => {
    await logIn(page, ROOT);
    await page.goto(`${aclAgent.url}/ui/dc1/acls/policies/create`);
    await page.getByLabel('Name').fill('from-the-page');
    const rules = page.getByRole('textbox', { name: 'Rules' });
    await rules.fill('key_prefix "x/" {\n  policy = "wirte"\n}');
    await expect(page.getByText(/Line 2/)).toBeVisible();
    await rules.fill('key_prefix "x/" {\n  policy = "write"\n}');
    await expect(page.getByText(/Line 2/)).toHaveCount(0);
    await page.getByRole('button', { name: 'Create policy' }).click();
    await expect(page.getByRole('heading', { name: 'from-the-page' })).toBeVisible();
});

test('a token is created, shows its secret, and can be used and deleted', async ({ page, aclAgent, watch }) => {
    // The page's blocking query on the token fails once the token is deleted.
    watch.expect(/status of 403 .*\/v1\/acl\/token\//);
    await logIn(page, ROOT);
    await page.goto(`${aclAgent.url}/ui/dc1/acls/tokens/create`);
    await page.getByLabel('Description').fill('Short lived');
    await page.getByRole('combobox', { name: 'Policy name' }).fill('catalog-read');
    await page.getByRole('button', { name: 'Add' }).click();
    await page.getByRole('button', { name: 'Create token' }).click();
    const shown = page.getByRole('dialog', { name: 'Token created' });
    const secret = await shown.getByLabel('Secret').inputValue();
    await shown.getByRole('button', { name: 'Done' }).click();
    await expect(page.getByRole('heading', { name: 'Short lived' })).toBeVisible();
    await expect(page.getByText(secret)).toHaveCount(0);
    await page.getByRole('button', { name: 'Use this token' }).click();
    await expect(page.getByRole('main')).toContainText('You do not have permission to edit this token');
    await page.getByRole('button', { name: 'Short lived' }).click();
    await page.getByRole('button', { name: 'Switch back to Tester' }).click();
    await page.getByRole('button', { name: 'Delete' }).click();
    await page.getByRole('button', { name: 'Delete token' }).click();
    await expect(page.getByText('Deleted Short lived.')).toBeVisible();
});

test('a typed policy is saved without pressing Add, and can be discarded', async ({ page, aclAgent }) => {
    const { AccessorID } = JSON.parse(await aclAgent.put('/v1/acl/token', { Description: 'Typed' }));
    await logIn(page, ROOT);
    await page.goto(`${aclAgent.url}/ui/dc1/acls/tokens/${AccessorID}`);
    const field = page.getByRole('combobox', { name: 'Policy name' });
    await field.fill('shop-write');
    await page.getByRole('button', { name: 'Discard' }).click();
    await expect(field).toHaveValue('');

    await field.pressSequentially('catalog-read');
    await page.getByRole('button', { name: 'Save' }).click();
    await expect(page.getByText('Saved.')).toBeVisible();
    await expect(field).toHaveValue('');
    await expect(page.getByRole('button', { name: 'Remove catalog-read' })).toBeVisible();
    expect(await aclAgent.get(`/v1/acl/token/${AccessorID}`)).toMatchObject({ Policies: [{ Name: 'catalog-read' }] });
});

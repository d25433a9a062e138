import type { Locator } from '@playwright/test';
import { jwtFor, READER, ROOT } from '../data/access';
import { instance, register } from '../data/catalog';
import { checkAppearance } from '../support/appearance';
import { RESULTS } from '../support/directories';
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
    await expect(page.getByRole('button', { name: 'New token' })).toHaveAccessibleDescription(
        'Your token needs acl:write.',
    );
});

test('actions that the token may not perform are disabled, with the reason', async ({ page, aclAgent, watch }) => {
    await register(aclAgent, instance('web-1', 'checkout', 'passing'));
    await aclAgent.put('/v1/kv/shop/colour', 'blue');
    await aclAgent.put('/v1/kv/bank/limit', '100');
    await aclAgent.put('/v1/acl/policy', { Name: 'keys-read', Rules: 'key_prefix "" { policy = "read" }' });
    const token = await aclAgent.put('/v1/acl/token', {
        Roles: [{ Name: 'shop-team' }],
        Policies: [{ Name: 'keys-read' }],
    });
    await logIn(page, JSON.parse(token).SecretID);
    const open = (path: string) => page.goto(`${aclAgent.url}/ui/dc1/${path}`);
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    const expectDenied = async (action: Locator, reason: string) => {
        await expect(action).toBeDisabled();
        await expect(action).toHaveAccessibleDescription(`Your token needs ${reason}.`);
    };

    await open('kv/bank/?selected=bank/limit');
    await expectDenied(button('Edit'), 'key:write on “bank/limit”');
    await button('Copy key name').focus();
    await page.keyboard.press('Tab');
    await expect(page.getByRole('tooltip')).toHaveText('Your token needs key:write on “bank/limit”.');
    await page.keyboard.press('Enter');
    await expect(page).toHaveURL(/selected=/);
    await checkAppearance(page, 'denied-action');
    await page.setViewportSize({ width: 1280, height: 800 });
    await button('Folder').click();
    await expectDenied(page.getByRole('menuitem', { name: 'Delete' }), 'key:write on all keys under “bank/”');
    await expect(page.getByRole('menuitem', { name: 'Duplicate' })).toBeEnabled();
    await page.screenshot({ path: `${RESULTS}/pictures/denied-menu.png` });
    await page.keyboard.press('Escape');

    // The token may create keys elsewhere, so only the name decides.
    await page.getByRole('link', { name: 'New key' }).click();
    await page.getByLabel(/^Name/).fill('bank/new');
    await expectDenied(button('Create'), 'key:write on “bank/new”');
    await page.getByLabel(/^Name/).fill('shop/new');
    await button('Create').click();
    await expect(page.getByRole('link', { name: 'Edit' })).toBeVisible();

    await open('timeline?filter=bank/');
    await button('Diff').click();
    await expectDenied(button('Roll back'), 'key:write on “bank/limit”');
    await open('services/checkout/instances/web-1/checkout-web-1');
    await expectDenied(button('Start maintenance'), 'service:write on “checkout”');
    await expectDenied(button('Remove'), 'service:write on “checkout”');
    await open('nodes/web-1');
    await expectDenied(button('Remove'), 'node:write on “web-1”');

    watch.expect(/status of 500 .*\/acl\/authorize/);
    await page.route('**/v1/internal/acl/authorize*', (route) => route.fulfill({ status: 500 }));
    await Promise.all([page.waitForResponse('**/v1/internal/acl/authorize*'), page.reload()]);
    await button('Remove').click();
    await expect(page.getByRole('dialog', { name: 'Remove web-1?' })).toBeVisible();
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

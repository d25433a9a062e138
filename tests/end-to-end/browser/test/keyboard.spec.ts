import type { Page } from '@playwright/test';
import { expect, test } from '../support/test';

function focused(page: Page) {
    return page.locator(':focus');
}

async function pressUntil(page: Page, key: string, name: RegExp): Promise<void> {
    for (let times = 0; times < 40; times += 1) {
        await page.keyboard.press(key);
        if ((await focused(page).filter({ hasText: name }).count()) > 0) {
            return;
        }
    }
    throw new Error(`Pressing ${key} never focused ${name}`);
}

test('a service can be found, opened and left with the keyboard alone', async ({ page, agent }) => {
    await page.goto(`${agent.url}/ui/dc1/overview`);
    await expect(page.getByRole('heading', { name: 'Overview' })).toBeVisible();
    await pressUntil(page, 'Tab', /^Services$/);
    await page.keyboard.press('Enter');
    await expect(page.getByRole('row', { name: /payments/ })).toBeVisible();
    await page.getByRole('searchbox').focus();
    await page.keyboard.type('p');
    await expect(page.getByRole('row', { name: /basket/ })).toHaveCount(0);
    await page.keyboard.press('ArrowDown');
    await expect(focused(page)).toHaveText(/payments/);
    await page.keyboard.press('j');
    await expect(focused(page)).toHaveText(/pictures/);
    await page.keyboard.press('k');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('heading', { name: 'payments' })).toBeVisible();
    await page.goBack();
    await expect(page.getByRole('searchbox')).toHaveValue('p');
});

test('the search dialog opens with a shortcut and moves the focus back or to the result', async ({ page, agent }) => {
    await page.goto(`${agent.url}/ui/dc1/services`);
    const row = page.getByRole('link', { name: 'orders' });
    await row.focus();
    await page.keyboard.press('/');
    await expect(page.getByRole('dialog', { name: 'Search' })).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toHaveCount(0);
    await expect(row).toBeFocused();
    await page.keyboard.press('Control+k');
    await page.keyboard.type('nodes');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('heading', { name: 'Nodes' })).toBeVisible();
    await expect(page.getByRole('main')).toBeFocused();

    // The second search finds the key that is already open.
    for (let times = 0; times < 2; times += 1) {
        await page.keyboard.press('Control+k');
        await page.keyboard.type('shop/basket/colour');
        await expect(page.getByRole('dialog').getByRole('option', { selected: true })).toContainText(
            'shop/basket/colour',
        );
        await page.keyboard.press('Enter');
        await expect(page.getByRole('region', { name: 'Value of shop/basket/colour' })).toBeFocused();
        await page.keyboard.press('Tab');
        await page.keyboard.press('Tab');
        await expect(focused(page)).toHaveText('Edit');
    }
});

test('the search dialog takes the focus before the next key can arrive', async ({ page, agent }) => {
    await page.goto(`${agent.url}/ui/dc1/services`);
    await page.getByRole('link', { name: 'orders' }).focus();
    const role = await page.evaluate(async () => {
        window.dispatchEvent(new KeyboardEvent('keydown', { key: 'k', ctrlKey: true }));
        // Rendering is a microtask, and the next key would be a new task.
        await Promise.resolve();
        return document.activeElement?.getAttribute('role');
    });
    expect(role).toBe('combobox');
});

test('a confirmation dialog traps and restores focus', async ({ page, agent }) => {
    await page.goto(`${agent.url}/ui/dc1/services/mail/instances/fra-1/mail-1/health-checks`);
    const remove = page.getByRole('button', { name: 'Remove' });
    await remove.focus();
    await page.keyboard.press('Enter');
    const confirmation = page.getByRole('dialog', { name: /Remove mail-1/ });
    await expect(confirmation).toBeVisible();
    for (let times = 0; times < 5; times += 1) {
        await page.keyboard.press('Tab');
        const isOutside = await page.evaluate(
            () => document.activeElement !== document.body && !document.activeElement?.closest('dialog'),
        );
        expect(isOutside, 'focus left the dialog').toBe(false);
    }
    await page.keyboard.press('Escape');
    await expect(confirmation).toHaveCount(0);
    await expect(remove).toBeFocused();
    expect(await agent.get('/v1/catalog/service/mail')).toHaveLength(1);
});

test('letter shortcuts navigate to each section', async ({ page, agent }) => {
    await page.goto(`${agent.url}/ui/`);
    await expect(page.getByRole('heading', { name: 'Overview' })).toBeVisible();
    for (const [key, heading] of [
        ['n', 'Nodes'],
        ['k', 'Keys'],
        ['o', 'Overview'],
        ['s', 'Services'],
    ] as const) {
        await page.keyboard.press('g');
        await page.keyboard.press(key);
        await expect(page.getByRole('heading', { name: heading, exact: true })).toBeVisible();
    }
});

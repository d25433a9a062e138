import type { Page } from '@playwright/test';
import type { Agent } from './Agent';

/** The console message that browsers log when a key does not exist. */
export const GONE = /status of 404 .*\/v1\/kv\//;

export const rawValue = async (agent: Agent, key: string) => (await agent.send('GET', `/v1/kv/${key}?raw`)).text();

export const flagsOf = async (agent: Agent, key: string) =>
    (await agent.get<[{ Flags: number }]>(`/v1/kv/${key}`))[0].Flags;

export const namesIn = async (agent: Agent, prefix: string) =>
    (await agent.get<string[]>('/v1/kv/?keys')).filter((key) => key.startsWith(prefix));

export const editor = (page: Page) => page.getByRole('textbox', { name: 'Value' });

/** Creates numbered keys in a folder. */
export async function fillFolder(agent: Agent, folder: string, count: number, value = 'x'): Promise<void> {
    const keys = Array.from({ length: count }, (_, number) => ({ Key: folder + number, Value: btoa(value) }));
    await agent.put(`/v1/praetor/sync?prefix=${folder}`, { Set: keys });
}

/** Has a new session lock a key. */
export async function lock(agent: Agent, key: string, value: string): Promise<void> {
    const { ID } = JSON.parse(await agent.put('/v1/session/create', { NodeChecks: [] }));
    await agent.put(`/v1/kv/${key}?acquire=${ID}`, value);
}

export async function chooseFromMenu(page: Page, menu: 'Folder' | 'More', item: string): Promise<void> {
    await page.getByRole('button', { name: menu, exact: true }).click();
    await page.getByRole('menuitem', { name: item }).click();
}

/** Opens the preview of a move or duplication. */
export async function transfer(page: Page, menu: 'Folder' | 'More', item: 'Rename' | 'Duplicate', to: string) {
    await chooseFromMenu(page, menu, item);
    await page.getByRole('dialog').getByRole('textbox').fill(to);
    await page.getByRole('button', { name: 'Next' }).click();
}

export async function saveInEditor(page: Page): Promise<void> {
    await page.getByRole('button', { name: 'Save' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Save', exact: true }).click();
}
